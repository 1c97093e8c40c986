import assert from 'node:assert/strict';
import { installCluster } from '../drills/etcd/cluster.ts';
import { pkiDir } from '../drills/etcd/shape.ts';
import { Machines } from '../drills/machines.ts';
import { until } from '../support/node-changes.ts';

describe('quorum fix with the state of a healthy etcd puts back', function () {
	this.timeout(200_000);
	const shape = { size: 3, version: '3.6', style: 'variables', hasTls: true, hasPasswords: false, hasNames: false };
	let machines, cluster, host, etcdctl;

	const awaitHealth = () => until(machines, `${etcdctl} endpoint health`, 30);
	const restartWith = (one, script: string) =>
		one.run(`systemctl stop etcd; ${script}; systemctl daemon-reload; systemctl start --no-block etcd || true`);

	async function putBack(pattern: RegExp): Promise<void> {
		await until(machines, `! ${etcdctl} --command-timeout=2s endpoint health`, 30);
		const { output } = await machines.fixOverSsh('--window=1s');
		assert.match(output.replace(/\s+/g, ' '), pattern);
		await awaitHealth();
		assert.match(await cluster.etcdctl('get kept'), /value/);
	}

	before(async () => {
		machines = new Machines({ deadlineSeconds: 180 });
		cluster = await installCluster(machines, shape);
		[, host] = cluster.hosts;
		etcdctl = `${cluster.programs}/3.6/etcdctl ${cluster.tlsFlags} --endpoints=${cluster.endpoints.join()}`;
		await Promise.all(cluster.hosts.map(cluster.start));
		await awaitHealth();
		await cluster.etcdctl('put kept value');
	});
	beforeEach(() => machines.recordHealthy('--window=1s'));
	after(() => machines?.close());

	it('a certificate that was replaced without its key', async () => {
		const { cert } = await cluster.authorities.own.issue('other', cluster.authorities.namesOf(host));
		await restartWith(host, `cat ${cert} >${pkiDir}/server.crt`);
		await putBack(/Changed: - Put back \S+server\.crt on etcd-2/);
	});

	it('a CA that was replaced on all hosts', async function () {
		// No member responds, so the guard waits for all its time limits: in the dry run, the plan and the steps.
		this.timeout(480_000);
		const { cert } = cluster.authorities.other.ca;
		await Promise.all(cluster.hosts.map(each => restartWith(each, `cat ${cert} >${pkiDir}/ca.crt`)));
		await putBack(/Changed: - Put back \S+ca\.crt on etcd-1, etcd-2,? and etcd-3/);
	});

	it('a deleted file, with its mode and without the token that a state hides', async () => {
		const path = (await host.run(`systemctl cat etcd | sed -n 's/^EnvironmentFile=-*//p'`)).trim();
		const describeFile = () => host.run(`stat -c %a ${path}; cat ${path}`);
		const original = await describeFile();
		await restartWith(host, `rm ${path}`);
		await putBack(/removed this file on purpose.*did not save initial-cluster-token.*Changed: - Put back/);
		assert.equal(await describeFile(), original.replace(/.*TOKEN.*\n/, ''));
	});

	it('a file that was cut off above that token', async () => {
		const other = cluster.hosts[2];
		const path = (await other.run(`systemctl cat etcd | sed -n 's/^EnvironmentFile=-*//p'`)).trim();
		const original = await other.run(`cat ${path}`);
		await restartWith(other, `sed -i '/LISTEN_CLIENT/,$d' ${path}`);
		await putBack(/did not save initial-cluster-token.*Changed: - Put back/);
		assert.equal(await other.run(`cat ${path}`), original.replace(/.*TOKEN.*\n/, ''));
	});

	it('routes that refuse the packets to the peers', async () => {
		for (const { address } of cluster.hosts.filter(each => each !== host)) {
			await host.run(`ip route add blackhole ${address}`);
		}
		await putBack(/on purpose, for security.*Changed: - Put back routes on etcd-2/);
		assert.doesNotMatch(await host.run('ip route'), /blackhole/);
	});
});
