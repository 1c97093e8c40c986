import assert from 'node:assert/strict';
import { statSync } from 'node:fs';
import { etcdVersions } from '../../scripts/setup/etcd.mjs';
import { startCluster, type Cluster, type ClusterOptions } from '../support/etcd-cluster.ts';

describe('the etcd harness @release', function () {
	this.timeout(60_000);
	let cluster: Cluster | undefined;

	async function open(options: ClusterOptions): Promise<Cluster> {
		cluster = await startCluster(options);
		return cluster;
	}

	afterEach(async () => {
		await cluster?.close();
		cluster = undefined;
	});

	for (const version of etcdVersions) {
		it(`starts three healthy members of etcd ${version}, kills one, and restarts it`, async () => {
			const three = await open({ version });
			await three.etcdctl(['endpoint', 'health', '--cluster']);
			assert.equal((await three.etcdctl(['member', 'list'])).match(/, started, /g)?.length, 3);
			await three.member(2).kill();
			const endpoint = three.member(2).clientUrl;
			await assert.rejects(three.etcdctl(['endpoint', 'health', '--command-timeout=1s'], { endpoint }));
			await three.member(2).restart();
			await three.etcdctl(['endpoint', 'health', '--cluster']);
			assert.ok(three.member(2).log().includes('established TCP streaming connection'));
		});

		it(`uses TLS with client certificates with etcd ${version}`, async () => {
			const secure = await open({ version, tls: true });
			assert.ok(secure.endpoints.every(url => url.startsWith('https://')));
			assert.equal(statSync(secure.pki?.client.key ?? '').mode & 0o777, 0o600);
			await secure.etcdctl(['put', 'a', 'b']);
			await assert.rejects(secure.etcdctl(['get', 'a', '--cert=', '--key=', '--command-timeout=2s']));
		});

		it(`adds a learner and corrupts the data of one member with etcd ${version}`, async () => {
			const three = await open({ version });
			await three.addLearner();
			const list = await three.etcdctl(['member', 'list']);
			assert.match(list, /m3, .*true$/m);
			const value = 'the-value-to-change-'.repeat(20);
			await three.etcdctl(['put', 'k', value]);
			const hash = async (index: number): Promise<string> => {
				const text = await three.etcdctl(['endpoint', 'hashkv'], { endpoint: three.member(index).clientUrl });
				return text.split(', ')[1] ?? '';
			};
			assert.equal(await hash(0), await hash(1));
			await three.corruptMember(1, Buffer.from(value), Buffer.from(value.toUpperCase()));
			assert.notEqual(await hash(0), await hash(1));
		});
	}

	it('starts a cluster with members of different versions', async () => {
		const mixed = await open({ versions: ['3.5', '3.6', '3.6'] });
		const status = await mixed.etcdctl(['endpoint', 'status', '--cluster']);
		assert.match(status, /3\.5\.\d+/);
		assert.match(status, /3\.6\.\d+/);
	});

	it('pauses and resumes a member', async () => {
		const three = await open({});
		three.member(2).pause();
		// On a busy machine the process may respond once more before the signal stops it.
		await new Promise(resolve => setTimeout(resolve, 300));
		assert.equal(await three.member(2).get('/version'), undefined);
		three.member(2).resume();
		await three.member(2).ready();
	});

	it('serves metrics on a separate address', async () => {
		const three = await open({ metricsUrls: true, tls: true });
		const answer = await fetch(`${three.member(0).metricsUrl}/metrics`);
		assert.match(await answer.text(), /etcd_server_has_leader 1/);
	});

	it('delays the traffic to one peer of a healthy cluster', async () => {
		const three = await open({ peerDelayMs: { 2: 60 } });
		const latencyOf = async (index: number): Promise<number> => {
			const start = performance.now();
			await (await fetch(`${three.member(index).peerUrl}/version`)).text();
			return performance.now() - start;
		};
		const slow = await latencyOf(2);
		assert.ok(slow >= 120);
		assert.ok((await latencyOf(0)) < slow);
	});

	it('generates load without failed puts', async () => {
		const three = await open({});
		const load = three.startLoad(1500);
		await new Promise(resolve => setTimeout(resolve, 3000));
		const { putsPerSecond, failed } = await load.stop();
		assert.equal(failed, 0);
		assert.ok(putsPerSecond > 0);
	});

	it('fills a cluster beyond its space quota', async () => {
		const three = await open({ quotaBytes: 16 * 1024 * 1024 });
		await assert.rejects(three.fill({ bytes: 32 * 1024 * 1024 }), /database space exceeded/);
		assert.match(await three.etcdctl(['alarm', 'list']), /NOSPACE/);
	});

	it('starts a cluster with an expired certificate', async () => {
		const expired = await open({ tls: { server: { notAfter: new Date(Date.now() - 86_400_000) } } });
		await assert.rejects(expired.etcdctl(['get', 'a', '--command-timeout=2s']), /expired|deadline/);
	});
});
