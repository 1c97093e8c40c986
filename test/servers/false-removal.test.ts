import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { diagnose } from '../support/command-line.ts';
import { readsAsLoss } from '../support/data-loss.ts';
import { freePort } from '../support/ports.ts';
import { startStaticPodCluster } from '../support/static-pod-cluster.ts';

const names = ['cp-1', 'cp-2', 'cp-3'];
const dropIn = '/etc/systemd/system/etcd.service.d/proxy.conf';

/** Removes the double of the kubelet, and gives etcd a journal. Go uses no proxy for a loopback address, but for its name. */
const setUp = `set -e
systemctl stop kubelet
cd /etc/systemd/system
rm -r kubelet.service /var/lib/kubelet /etc/kubernetes
mkdir etcd.service.d
echo StandardOutput=journal >>etcd.service
echo 127.0.0.1 peer.test >>/etc/hosts
echo 0123456789abcdef0123456789abcdef >/etc/machine-id
printf '[Journal]\\nStorage=volatile\\nReadKMsg=no\\nAudit=\\n' >../journald.conf
printf '[Service]\\nType=notify\\nExecStart=/lib/systemd/systemd-journald\\n' >journal.service
systemctl daemon-reload
systemctl start journal`;

const untilEnded = "timeout 30 sh -c 'while systemctl -q is-active etcd; do sleep 0.1; done'";

describe('Members that log their removal, with real systemd', function () {
	this.timeout(120_000);
	const proxy = createServer((_request, response) => response.writeHead(403).end());
	let cluster;
	let proxyUrl;

	const onAll = (hosts, script) => Promise.all(hosts.map(host => cluster.hosts.run(host, script)));
	const idOf = async name =>
		new RegExp(`^(\\w+), started, ${name},`, 'm').exec(await cluster.etcdctl(['member', 'list']))[1];
	async function diagnoseHosts() {
		const args = ['--ssh', ...names, '--ssh-config', cluster.hosts.configFile, '--window', '0'];
		const { report } = await diagnose(args, [], { XDG_STATE_HOME: cluster.hosts.dir });
		const steps = report.causes.flatMap(cause => cause.steps);
		return {
			report,
			steps,
			losses: steps.filter(({ text, commands = [] }) => readsAsLoss([text, ...commands].join(' '))),
		};
	}

	before(async () => {
		const port = await freePort();
		await once(proxy.listen(port, '127.0.0.1'), 'listening');
		proxyUrl = `http://127.0.0.1:${port}`;
		cluster = await startStaticPodCluster({ supervisor: 'systemd' });
		await onAll(names, setUp);
		for (const { host, peerUrl } of cluster.members) {
			const url = peerUrl.replace('127.0.0.1', 'peer.test');
			await cluster.etcdctl(['member', 'update', await idOf(host), `--peer-urls=${url}`]);
		}
		await cluster.etcdctl(['put', 'kept', 'value']);
	});
	after(async () => {
		proxy.close();
		await cluster?.close();
	});

	async function refuseAll() {
		const variable = `printf '[Service]\\nEnvironment=HTTP_PROXY=${proxyUrl}\\n' >${dropIn}`;
		await onAll(names, 'systemctl stop etcd');
		await onAll(names, `${variable}; systemctl daemon-reload; systemctl start etcd; ${untilEnded}`);
	}

	it('keep their data if a proxy refuses them, and the steps cure it', async () => {
		await refuseAll();
		const { report, steps, losses } = await diagnoseHosts();
		assert.deepEqual(losses, []);
		assert.match(report.summary, /proxy in HTTP_PROXY is probably refusing/);
		assert.match(steps[0].text, /NO_PROXY/);
		assert.deepEqual([report.causes[0].location.file, report.causes[0].location.line], [`cp-1:${dropIn}`, 2]);
		await onAll(names, `echo Environment=NO_PROXY=peer.test >>${dropIn}`);
		for (const { host, commands = [] } of steps) {
			await onAll(commands.length > 0 ? [host] : [], commands.join(' && '));
		}
		await cluster.etcdctl(['endpoint', 'health']);
		assert.equal((await cluster.etcdctl(['get', 'kept', '--print-value-only'])).trim(), 'value');
	});

	it('keep their data without a sign of a proxy, while no quorum responds or the member list has them', async () => {
		await refuseAll();
		await onAll(names, `rm ${dropIn}; systemctl daemon-reload`);
		const { steps, losses } = await diagnoseHosts();
		assert.deepEqual(losses, []);
		assert.ok(steps.some(({ commands = [] }) => commands.includes('quorum recover assess --hosts hosts.json')));
		await onAll(['cp-1', 'cp-2'], 'systemctl start etcd');
		await cluster.etcdctl(['endpoint', 'health'], ['cp-1', 'cp-2']);
		const listed = await diagnoseHosts();
		assert.match(listed.report.summary, /has logged that it was removed/);
		assert.deepEqual(listed.losses, []);
	});

	it('are told to join again if the member list confirms it', async () => {
		await cluster.etcdctl(['member', 'remove', await idOf('cp-3')], ['cp-1']);
		const { losses } = await diagnoseHosts();
		assert.deepEqual(
			losses.map(({ host }) => host),
			['cp-3'],
		);
	});
});
