import assert from 'node:assert/strict';
import type { NodeName } from '../support/kubeadm-cluster.ts';
import { allNodes, installQuorum, onNode, untilNodeWorks } from './lab-node.ts';
import { diagnoseFrom, type NodeReport, type Place } from './node-reports.ts';
import { cluster } from './shared-cluster.ts';

describe('The tests between kubeadm nodes', function () {
	this.timeout(300_000);
	const undo: (() => Promise<unknown>)[] = [];
	before(async () => {
		await cluster.start();
		await installQuorum('cp3');
	});
	afterEach(repair);

	async function repair(): Promise<void> {
		await Promise.all(undo.splice(0).map(work => work()));
		await Promise.all(allNodes.map(untilNodeWorks));
	}

	async function addRule(node: NodeName, rule: string): Promise<void> {
		await onNode(node, `iptables -A ${rule}`);
		undo.push(() => onNode(node, `iptables -D ${rule}`));
	}

	async function diagnose(place: Place): Promise<NodeReport> {
		const { stdout, stderr } = await diagnoseFrom(place, ['--format', 'json']);
		assert.notEqual(stdout, '', stderr);
		return JSON.parse(stdout);
	}

	/** Runs the commands of the first cause, which only look, and returns what they print. */
	async function look({ causes: [cause] }: NodeReport): Promise<string> {
		const outputs = (cause?.steps ?? []).flatMap(({ host, commands = [] }) =>
			commands.map(command => {
				assert.doesNotMatch(command, /quorum diagnose/);
				return onNode(host as NodeName, `${command} 2>&1 || true`);
			}),
		);
		return (await Promise.all(outputs)).join('\n');
	}

	it('reach every port of a sound cluster (connections/healthy)', async () => {
		await diagnoseFrom('node', ['--record', '/root/connections.json']);
		const [{ state }] = JSON.parse(await onNode('cp3', 'cat /root/connections.json')).facts.hosts;
		assert.deepEqual(state.connections.map(({ service, url, outcome }) => `${service} ${url} ${outcome}`).sort(), [
			'api-server https://10.77.0.13:6443 works',
			'endpoint https://10.77.0.1:6443 works',
			...['etcd-client 2379', 'etcd-peer 2380', 'kubelet 10250'].flatMap(each =>
				[11, 12].map(last => `${each.replace(' ', ` https://10.77.0.${last}:`)} works`),
			),
		]);
		assert.deepEqual((await diagnose('ssh')).causes, []);
	});

	it('name a firewall before a kubelet (connections/kubelet)', async () => {
		await addRule('cp3', 'INPUT -p tcp --dport 10250 -j REJECT --reject-with icmp-host-prohibited');
		const report = await diagnose('ssh');
		assert.match(
			report.summary,
			/logs and exec fail.* a firewall rejects connections from cp1 and cp2 to cp3 at port 10250/,
		);
		assert.match(await look(report), /--dport 10250 -j REJECT/);
	});

	it('name a dead load balancer although one API server is not ready (connections/balancer)', async () => {
		const closed = 'OUTPUT -p tcp -d 10.77.0.1 --dport 6443 -j REJECT --reject-with tcp-reset';
		await Promise.all(allNodes.map(node => addRule(node, closed)));
		await addRule('cp1', 'OUTPUT -p tcp -d 127.0.0.1 --dport 2379 -j REJECT --reject-with tcp-reset');
		const report = await diagnose('ssh');
		const cause = report.causes.find(({ cause }) => cause === 'host/endpoint-unreachable');
		assert.match(
			cause?.because ?? '',
			/from cp1, cp2 and cp3 to 10\.77\.0\.1 are refused at port 6443/,
			report.summary,
		);
		assert.match(JSON.stringify(cause?.steps), /load balancer/);
		assert.doesNotMatch(JSON.stringify(report.causes), /diagnose --ssh/);
	});

	it('name a firewall before the peer port (connections/peers)', async () => {
		await addRule('cp3', 'INPUT -p tcp --dport 2380 -j DROP');
		await addRule('cp3', 'INPUT -p tcp --sport 2380 -j DROP');
		await onNode('cp3', `within 30 '! curl -fs -m 2 http://127.0.0.1:2381/readyz'`);
		const [remote, local] = [await diagnose('ssh'), await diagnose('node')];
		assert.match(remote.summary, /drops connections from cp1 and cp2 to cp3 and from cp3 to cp1 and cp2 at port 2380/);
		assert.match(local.summary, /drops connections from cp3 to cp1 and cp2 at port 2380/);
		assert.equal(remote.causes.length, 1);
		assert.match(await look(remote), /port 2380 -j DROP/);
	});

	it('name the file system of DiskPressure (connections/disk-pressure)', async () => {
		// The kubelet deletes the images that are not pinned.
		const pin = (value: string) =>
			`for image in $(ctr -n k8s.io images ls | awk 'NR > 1 && !/pause/ {print $1}'); do ctr -n k8s.io images label $image io.cri-containerd.pinned=${value} >/dev/null; done`;
		const condition = `k get node cp3 -o 'jsonpath={.status.conditions[?(@.type=="DiskPressure")].status}' | grep -q`;
		await onNode('cp3', `cp $KUBELET /root/kubelet.yaml; ${pin('pinned')}`);
		undo.push(() =>
			onNode(
				'cp3',
				`cp /root/kubelet.yaml $KUBELET; systemctl restart kubelet; is() { ${condition} False; }; within 60 is; ${pin('')}`,
			),
		);
		await onNode(
			'cp3',
			`echo 'evictionHard: {nodefs.available: "99%"}' >>$KUBELET; systemctl restart kubelet; is() { ${condition} True; }; within 60 is`,
		);
		const report = await diagnose('ssh');
		assert.match(report.summary, /DiskPressure: the file system \/var\/lib\/\w+ on cp3 has .* free/);
		assert.match(await look(report), /\/var\/lib\//);
	});
});
