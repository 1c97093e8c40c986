import assert from 'node:assert/strict';
import { installCluster } from '../drills/etcd/cluster.ts';
import { Machines } from '../drills/machines.ts';
import { until } from '../support/node-changes.ts';

const settings = '/etc/default/etcd';

describe('Hosts on which etcd was created again, with the same names and addresses', function () {
	this.timeout(200_000);
	const shape = { size: 3, version: '3.6', style: 'variables', hasTls: false, hasPasswords: false, hasNames: false };
	const wrongLine = 'ETCD_LOG_OUTPUTS=/var/log/etcd/etcd.log,stderr';
	let machines, cluster, etcdctl;

	const onAll = (script: string) => Promise.all(cluster.hosts.map(host => host.run(script)));
	const awaitHealth = () => until(machines, `${etcdctl} endpoint health`, 30);
	async function breakMembers(hosts): Promise<void> {
		for (const host of hosts) {
			await host.run(`systemctl stop etcd; echo ${wrongLine} >>${settings}; systemctl start --no-block etcd`);
			await until(host, 'journalctl -u etcd --since=-5s | grep "open sink"');
		}
	}
	async function repair(): Promise<void> {
		await onAll(`sed -i /LOG_OUTPUTS/d ${settings}; systemctl reset-failed; systemctl start --no-block etcd`);
		await awaitHealth();
	}

	before(async () => {
		machines = new Machines({ deadlineSeconds: 180 });
		cluster = await installCluster(machines, shape);
		etcdctl = `${cluster.programs}/3.6/etcdctl --endpoints=${cluster.endpoints.join()}`;
		await onAll(`echo ETCD_AUTO_COMPACTION_RETENTION=10 >>${settings}`);
		await Promise.all(cluster.hosts.map(cluster.start));
		await awaitHealth();
		await machines.recordHealthy('--window=1s');
		await onAll(
			`systemctl stop etcd; rm -r /var/lib/etcd/member; sed -i '/COMPACTION/d; s/TOKEN=.*/TOKEN=second/' ${settings}`,
		);
		await repair();
	});
	after(() => machines?.close());

	// Each diagnosis keeps a state. The first has the wrong line on all hosts, so it gives no guess either.
	for (const [name, count] of Object.entries({ 'all members are': 3, 'one member is': 1 })) {
		it(`get no setting of the former cluster while ${name} down`, async () => {
			await breakMembers(cluster.hosts.slice(0, count));
			const { output, hasChanged } = await machines.fixOverSsh('--window=1s');
			assert.doesNotMatch(output, /compaction/i);
			assert.equal(hasChanged, false, output);
			await repair();
		});
	}

	it('get their own earlier settings back', async () => {
		const [host] = cluster.hosts;
		const original = await host.run(`cat ${settings}`);
		await machines.recordHealthy('--window=1s');
		await breakMembers([host]);
		const { output } = await machines.fixOverSsh('--window=1s');
		assert.equal(await host.run(`cat ${settings}`), original, output);
		await awaitHealth();
	});
});
