import assert from 'node:assert/strict';
import { inspectText } from '../support/inspect-text.ts';
import { allNodes, installQuorum, makeFault, onNode, removeFault, untilNodeWorks } from './lab-node.ts';
import { nodeFaults } from './node-fault-list.ts';
import { diagnoseFrom, recordOnNode, type NodeReport } from './node-reports.ts';
import { cluster } from './shared-cluster.ts';

/** Runs `work` during a fault of the list. */
async function during(name: string, work: () => Promise<void>): Promise<void> {
	const fault = nodeFaults.find(each => each.name === name) ?? assert.fail(name);
	try {
		await makeFault(fault);
		await work();
	} finally {
		await removeFault(fault, false);
	}
}

async function reportOverSsh(): Promise<NodeReport> {
	const { stdout, stderr } = await diagnoseFrom('ssh', ['--format', 'json', '--window', '0', '--timeout', '15s']);
	assert.notEqual(stdout, '', stderr);
	return JSON.parse(stdout);
}

/** Runs the commands of the first cause as printed, and returns the output of the last one. */
async function followSteps({ causes: [cause] }: NodeReport): Promise<string> {
	let output = '';
	for (const { host = '', commands = [], text } of cause?.steps ?? []) {
		const node = allNodes.find(name => host === name || host === `10.77.0.1${name.slice(2)}`);
		for (const command of commands) {
			// `find` reports files that vanish while it searches.
			const line = command.startsWith('find ') ? `${command} || true` : command;
			output = await onNode(node ?? assert.fail(`No host: ${text}`), `cd; ${line}`);
		}
	}
	return output;
}

describe('Incidents of kubeadm nodes', function () {
	this.timeout(600_000);
	before(async () => {
		await cluster.start();
		await Promise.all(allNodes.map(installQuorum));
		await untilNodeWorks('cp3');
	});

	it('name the missing program in the log of containerd (node/log-runtime-program)', () =>
		during('runtime-program', async () => {
			const log = await onNode('cp3', 'grep nvidia-container-runtime /var/log/containerd.log | tail -n 20');
			const { summary } = await inspectText(log);
			assert.match(summary, /cannot run the program \/usr\/bin\/nvidia-container-runtime/, log);
		}));

	it('name the refused registration after lines about CNI in the log of the kubelet (node/log-node-name)', async () => {
		// The kubelet of the lab says nothing about CNI while it is not registered, so it first runs under its own name.
		const make = `save; mkdir /root/net.d; mv /etc/cni/net.d/* /root/net.d/; restart_containerd
			systemctl stop kubelet; rm /var/log/kubelet.log; systemctl start kubelet
			within 60 "kubelet_logged 'cni plugin not initialized'"
			echo 'KUBELET_KUBEADM_ARGS="--hostname-override=master-3"' >/var/lib/kubelet/kubeadm-flags.env
			sed -i 's|server: .*|server: https://10.77.0.1:6443|' kubelet.conf; systemctl restart kubelet
			within 90 "kubelet_logged 'register node.*forbidden'"; sleep 15; cat /var/log/kubelet.log`;
		try {
			const { summary } = await inspectText(await onNode('cp3', make));
			assert.match(summary, /issued for node cp3, but the node has a different name now/);
			assert.doesNotMatch(summary, /CNI/);
		} finally {
			await onNode('cp3', 'mv /root/net.d/* /etc/cni/net.d/; rmdir /root/net.d; restore; systemctl start kubelet');
			await untilNodeWorks('cp3');
		}
	});

	it('blame the changed manifest, and no memory limit, if a namesake was killed (node/oom-namesake)', () =>
		during('unknown-flag', async () => {
			await onNode(
				'cp3',
				`group=/sys/fs/cgroup/memory/namesake; mkdir $group; echo 16M >$group/memory.limit_in_bytes
				echo 0 >$group/memory.swappiness; cp /usr/bin/tail /root/kube-apiserver
				sh -c "echo \\$\\$ >$group/cgroup.procs && exec timeout 20 /root/kube-apiserver /dev/zero" || true
				within 10 "rmdir $group"; rm /root/kube-apiserver`,
			);
			const { stdout, recording } = await recordOnNode('--window', '0', '--details');
			const kills: { program: string }[] = JSON.parse(recording).facts.hosts[0].state.oomKills;
			assert.ok(
				kills.some(({ program }) => program === 'kube-apiserver'),
				'The kernel log has no such kill.',
			);
			const text = stdout.replace(/\s+/g, ' ');
			assert.match(stdout, /^.*insecure-port/);
			assert.doesNotMatch(text, /its memory limit/);
			assert.match(text, /What changed .{0,300}\/etc\/kubernetes\/manifests\/kube-apiserver\.yaml/);
		}));

	it('name the requests of kubelets without a serving certificate, and approve them (node/serving-certificate)', async () => {
		const onAll = (commands: string) => Promise.all(allNodes.map(node => onNode(node, commands)));
		const readLogs = 'for node in cp1 cp2 cp3; do k -n kube-system logs --tail=1 etcd-$node || exit 1; done';
		await onAll(`save; echo 'serverTLSBootstrap: true' >>$KUBELET; systemctl restart kubelet`);
		try {
			await onNode('cp1', `within 90 '[ "$(k get csr | grep -c "kubelet-serving.*Pending")" -ge 3 ]'`);
			await assert.rejects(onNode('cp1', readLogs));
			const report = await reportOverSsh();
			assert.match(report.summary, /the kubelet has no serving certificate on cp1, cp2 and cp3/);
			assert.match(await followSteps(report), /approved/);
			await onNode('cp1', `within 90 '(${readLogs})'`);
			assert.doesNotMatch((await reportOverSsh()).summary, /logs and exec fail/);
		} finally {
			await onAll('from_backup $KUBELET; rm -f /var/lib/kubelet/pki/kubelet-server-*; systemctl restart kubelet');
			await onNode('cp1', `for name in $(k get csr | awk '/kubelet-serving/ {print $1}'); do k delete csr $name; done`);
			await Promise.all(allNodes.map(untilNodeWorks));
		}
	});

	it('name a node that was wiped, and the steps bring it back (node/wiped)', async () => {
		await onNode(
			'cp3',
			`off; find /etc/kubernetes ! -type d -delete; rm -rf /var/lib/etcd/member /var/lib/kubelet/{config.yaml,pki}
			systemctl start kubelet; within 30 "kubelet_logged 'config.yaml'"`,
		);
		await onNode('cp1', `within 120 "k get --raw /readyz && k get node cp3 | grep NotReady"`);
		const report = await reportOverSsh();
		assert.equal(report.causes[0]?.cause, 'host/node-wiped', report.summary);
		const join = (await followSteps(report)).split('\n').find(line => line.startsWith('kubeadm join'));
		assert.ok(join);
		// The nodes share the kernel and the cores of this machine.
		const checks = 'SystemVerification,NumCPU,Mem,Swap,FileContent--proc-sys-net-ipv4-ip_forward';
		await onNode('cp3', `cd; ${join} --ignore-preflight-errors=${checks}`);
		await untilNodeWorks('cp3');
		await onNode('cp3', "within 180 'all_ready && leases_held'");
		await cluster.healthy();
		const after = await reportOverSsh();
		assert.ok(
			after.causes.every(({ cause }) => cause !== 'host/node-wiped'),
			after.summary,
		);
	});
});
