import assert from 'node:assert/strict';
import { join } from 'node:path';
import { startK3sServers, type K3sServers } from '../support/k3s-servers.ts';
import { startStaticPodCluster, type StaticPodCluster } from '../support/static-pod-cluster.ts';

const cli = `'${process.execPath}' '${join(import.meta.dirname, '../../src/cli.ts')}'`;

for (const supervisor of ['static-pod', 'systemd'] as const) {
	describe(`Commands without options on a node with ${supervisor} @release`, function () {
		this.timeout(240_000);
		let cluster: StaticPodCluster;
		before(async () => {
			cluster = await startStaticPodCluster({ supervisor });
			if (supervisor === 'systemd') {
				// Beside a kubelet, a unit that is stopped and not enabled counts as the leftover of a package.
				const files = '/etc/systemd/system/kubelet.service /var/lib/kubelet /etc/kubernetes';
				await cluster.hosts.run('cp-1', `systemctl stop kubelet; rm -r ${files}; systemctl daemon-reload`);
			}
		});
		after(() => cluster.close());

		const quorum = (args: string, env = ''): Promise<string> =>
			cluster.hosts.run('cp-1', `XDG_STATE_HOME=/run/state ${env} ${cli} ${args} 2>&1; echo "exit $?"`);

		it('keep the guards of a plan, and prefer a variable', async () => {
			const locked = await quorum('keys put a b');
			assert.match(locked, /^Using the etcd cluster of this machine \(\S+\): http[^]*Add --unlock[^]*exit 2/);
			const id = /^Cluster: (\w+)$/m.exec(locked)?.[1];
			assert.match(await quorum(`keys put a b --unlock --yes --cluster ${id}`), /exit 0/);
			assert.equal(await cluster.etcdctl(['get', 'a', '--print-value-only']), 'b\n');
			const named = await quorum('keys get a', `ETCDCTL_ENDPOINTS=${cluster.member('cp-2').clientUrl}`);
			assert.doesNotMatch(named, /this machine/);
			assert.match(named, /^b\nexit 0/m);
		});

		it('replace the own member while it is down, and resume', async () => {
			const stop = supervisor === 'systemd' ? 'systemctl stop etcd' : 'kill -STOP $(pgrep -x etcd)';
			await cluster.hosts.run('cp-1', stop);
			await cluster.etcdctl(['put', 'a', 'c'], ['cp-2']);
			const id = /--cluster (\w+)/.exec(await quorum('member replace cp-1 --unlock --yes'))?.[1];
			const stopped = await quorum(`member replace cp-1 --unlock --yes --cluster ${id}`);
			assert.match(stopped, supervisor === 'systemd' ? /`systemctl stop etcd`/ : /move its manifest/);
			assert.doesNotMatch(await cluster.etcdctl(['member', 'list'], ['cp-2']), /cp-1/);
			const resume = /To continue, run: quorum (.*--endpoints.*)/.exec(stopped)?.[1];
			assert.match(await quorum(resume ?? ''), /Add cp-1 as a learner: [^]*Stopped at step "Start cp-1"/);
		});
	});
}

describe('Commands without options on a server of K3s, whose supervisor is a double @release', function () {
	this.timeout(240_000);
	let servers: K3sServers;
	before(async () => {
		servers = await startK3sServers();
	});
	after(() => servers.close());

	const quorum = (args: string, as = ''): Promise<string> =>
		servers.hosts.run('s2', `${as} env XDG_STATE_HOME=/run/state ${cli} ${args} 2>&1; echo "exit $?"`);

	it('save a snapshot, and leave the members to K3s', async () => {
		await servers.hosts.run('s3', 'systemctl stop k3s');
		const refused = await quorum('member replace s3 --unlock');
		assert.match(refused, /K3s manages the members, so replace s3-\w{8}[^]*delete node .* s3\n[^]*exit 2/);
		const id = /--cluster (\w+)/.exec(await quorum('snapshot save /run/a.db --yes'))?.[1];
		assert.match(await quorum(`snapshot save /run/a.db --yes --cluster ${id}`), /exit 0/);
		assert.match(await servers.hosts.run('s2', 'test -s /run/a.db && etcdctl member list'), /s3-/);
	});

	it('take the kubeconfig of the server only if kubectl has none', async () => {
		const path = '/etc/rancher/k3s/k3s.yaml';
		assert.match(await quorum('events', 'HOME=/run'), /s2 has none of an administrator/);
		const text = `apiVersion: v1
kind: Config
current-context: default
clusters:
- name: default
  cluster:
    server: https://127.0.0.1:1
contexts:
- {name: default, context: {cluster: default}}
`;
		await servers.hosts.run('s2', `cat >${path}`, text);
		assert.match(
			await quorum('events', 'HOME=/run'),
			/^Using the cluster of this machine \(s2\): .*k3s\.yaml[^]*127\.0\.0\.1:1/,
		);
		assert.match(await quorum('events', 'KUBECONFIG=/run/none'), /^quorum: No kubeconfig found/);
	});
});
