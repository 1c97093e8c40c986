import assert from 'node:assert/strict';
import { endChild, start } from '../../scripts/setup/exec.mjs';
import { diagnose, verdictOf } from '../support/command-line.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { freePort } from '../support/ports.ts';
import { startTcpProxy } from '../support/tcp-proxy.ts';
import { until } from './fault-matrix/scene.ts';

describe('an endpoint that is not simply a member', () => {
	let cluster: Cluster;
	const run = async (url: string, ...more: string[]) =>
		(await diagnose(['--endpoints', url, '--window', '0', ...more])).report;

	before(async () => {
		cluster = await startCluster({ size: 3 });
	});
	after(() => cluster?.close());

	it('is named as a gRPC proxy, without a claim about quorum', async () => {
		const address = `127.0.0.1:${await freePort()}`;
		const flags = [
			`--endpoints=${cluster.endpoints.join()}`,
			`--listen-addr=${address}`,
			`--advertise-client-url=${address}`,
		];
		const proxy = start(cluster.member(0).binaries.etcd, ['grpc-proxy', 'start', ...flags], {
			cwd: cluster.dir,
			stdio: 'ignore',
		});
		try {
			await cluster.etcdctl(['--dial-timeout=20s', '--command-timeout=20s', 'get', 'a'], { endpoint: address });
			for (const more of [[], ['--discover']]) {
				const { summary, causes } = await run(address, ...more);
				assert.equal(summary, `The members could not be checked because ${address} is a gRPC proxy. etcd is up.`);
				assert.equal(causes.length, 1);
			}
		} finally {
			endChild(proxy, 'SIGKILL');
		}
	});

	it('leads to every member if all advertise it, as for a Service', async () => {
		const service = await startTcpProxy({ port: Number(new URL(cluster.member(0).clientUrl).port), delayMs: 0 });
		const url = `http://127.0.0.1:${service.port}`;
		try {
			for (const member of cluster.members) {
				await member.stop();
				member.launch([`--advertise-client-urls=${url},${member.clientUrl}`]);
				await member.ready();
			}
			const { members } = await run(url, '--discover');
			assert.deepEqual(
				members.map(({ endpoint }) => endpoint),
				cluster.endpoints,
			);
		} finally {
			await service.close();
		}
	});

	it('serves only gRPC, and the metrics come from --metrics-endpoints', async () => {
		const [member, url] = [cluster.member(2), `http://127.0.0.1:${await freePort()}`];
		await member.stop();
		member.launch([`--listen-client-http-urls=${url}`]);
		await until('the member is healthy', () =>
			fetch(`${url}/health`).then(
				({ ok }) => ok,
				() => false,
			),
		);
		const [without, given] = await Promise.all([
			run(member.clientUrl),
			run(member.clientUrl, '--metrics-endpoints', `${cluster.member(0).clientUrl},${url}`),
		]);
		for (const check of ['etcd/file-descriptors-low', 'etcd/health-failing', 'etcd/gateway-unusable']) {
			assert.match(verdictOf(without, check).reason ?? '', /--metrics-endpoints/);
			assert.equal(verdictOf(given, check).verdict, 'passed', check);
		}
	});
});
