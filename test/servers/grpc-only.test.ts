import assert from 'node:assert/strict';
import { readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { findScheme } from '../../src/connect/find-scheme.ts';
import { testConnection } from '../../src/connect/test-connection.ts';
import { probeLeader } from '../../src/host/node/collect.ts';
import { localShell } from '../../src/host/node/shell.ts';
import { answersOf } from '../../src/operations/recovery/assessment.ts';
import { askMembers } from '../../src/operations/run/recover/ask-members.ts';
import { quorum } from '../support/command-line.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { clusterIdOf, planIds, raiseQuota, until } from '../support/operations.ts';

const MiB = 1024 ** 2;
const signal = () => AbortSignal.timeout(30_000);

describe('Plans on client ports that serve only gRPC', () => {
	let cluster: Cluster;
	let id: string;

	before(async () => {
		cluster = await startCluster({ grpcOnly: true, tls: true, quotaBytes: 4 * MiB });
		id = await clusterIdOf(cluster);
	});
	after(() => cluster.close());

	const env = () => ({ XDG_STATE_HOME: join(cluster.dir, 'state') });
	const run = (...args: string[]) => {
		const { ca = '', cert = '', key = '' } = cluster.tls ?? {};
		const flags = ['--endpoints', cluster.member(0).clientUrl, '--cacert', ca, '--cert', cert, '--key', key];
		return quorum([...args, ...flags], env());
	};
	const print = async (...args: string[]) => {
		const { code, stdout, stderr } = await run(...args);
		assert.equal(code, 0, stdout + stderr);
		return stdout;
	};
	const approval = () => ['--unlock', '--yes', '--cluster', id];
	const apply = (...args: string[]) => print(...args, ...approval());
	const members = () => cluster.etcdctl(['member', 'list']);

	it('list the members with their leader', async () => {
		const list = await print('member', 'list');
		assert.deepEqual(list.match(/leader|follower/g)?.sort(), ['follower', 'follower', 'leader'], list);
	});

	it('save a snapshot', async () => {
		const file = join(cluster.dir, 'saved.db');
		await apply('snapshot', 'save', file);
		assert.ok((await quorum(['snapshot', 'list'], env())).stdout.includes(file));
	});

	it('resolve NOSPACE', async () => {
		await assert.rejects(cluster.fill({ bytes: 16 * MiB, keys: 1 }), /space exceeded/);
		await until(async () => (await run('alarm', 'list')).stdout.includes('NOSPACE'), 'the alarm');
		await apply('alarm', 'resolve');
		assert.equal(await cluster.etcdctl(['alarm', 'list']), '');
		await cluster.etcdctl(['put', 'after', 'alarm']);
	});

	it('put and delete a key', async () => {
		await apply('keys', 'put', '/a', 'b');
		assert.equal(await cluster.etcdctl(['get', '/a', '--print-value-only']), 'b\n');
		await apply('keys', 'delete', '/a');
		assert.equal(await cluster.etcdctl(['get', '/a']), '');
	});

	it('compact and defragment', async () => {
		await cluster.fill({ bytes: 2 * MiB, keys: 1 });
		await apply('compact', await cluster.revision());
		await apply('defrag');
		for (const { dataDir } of cluster.members) {
			assert.ok(statSync(join(dataDir, 'member', 'snap', 'db')).size < MiB);
		}
	});

	it('move the leader', async () => {
		const isLeader = async (index: number) =>
			/^etcd_server_is_leader 1$/m.test((await cluster.member(index).get('/metrics'))?.body ?? '');
		const index = (await isLeader(0)) ? 1 : 0;
		await apply('move-leader', `m${index}`);
		assert.ok(await isLeader(index));
	});

	it('validate a downgrade', async () => {
		assert.match(await apply('downgrade', 'validate', '3.5'), /downgrade to 3\.5/);
	});

	it('pass the test of a connection', async () => {
		const { ca: caFile = '', cert: certFile = '', key: keyFile = '' } = cluster.tls ?? {};
		const connection = { name: '', endpoints: cluster.endpoints, caFile, certFile, keyFile };
		const { endpoints } = await testConnection(connection, {}, 20_000, signal());
		assert.deepEqual(
			endpoints.map(({ stage }) => stage),
			['passed', 'passed', 'passed'],
		);
	});

	it('see before a recovery that a member has a leader: on its host, from another host and from this machine', async () => {
		assert.ok(cluster.pki);
		const { ca, peer } = cluster.pki;
		const { clientUrl, httpUrl, pid = 0 } = cluster.member(0);
		const flags = { 'trusted-ca-file': ca.cert, 'cert-file': peer.cert, 'key-file': peer.key };
		const look = { hostname: 'a', supervisor: 'none', flags, tools: {}, hasApiServer: false } as const;
		const shell = localShell('a', signal());
		const listening = { ...flags, 'listen-client-urls': clientUrl, 'listen-client-http-urls': httpUrl };
		assert.equal(await probeLeader(shell, { ...look, flags: listening, process: { pid, argv: [] } }), true);

		const memberId = /^(\w+), started, m0,/m.exec(await cluster.etcdctl(['member', 'list']))?.[1] ?? '';
		const members = [{ id: memberId, name: 'm0', peerUrls: [], clientUrls: [clientUrl], isLearner: false }];
		const host = { host: { name: 'a', folder: '' }, look, certificates: [], snapshotMembers: members };
		const access = { ca: readFileSync(ca.cert), cert: readFileSync(peer.cert), key: readFileSync(peer.key) };
		assert.deepEqual(answersOf(await askMembers([host], new Map([['a', shell]]), access, signal())), [
			{ name: 'm0', url: clientUrl, from: 'a', hasLeader: true },
			{ name: 'm0', url: clientUrl, from: 'this machine', hasLeader: true },
		]);
	});

	/** Starts m2 without data, as the manual step of the last plan asks, and resumes that plan. */
	const startAndResume = async () => {
		const joining = cluster.member(2);
		rmSync(join(joining.dataDir, 'member'), { recursive: true });
		const initial = cluster.members.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join();
		joining.launch([`--initial-cluster=${initial}`, '--initial-cluster-state=existing']);
		await apply('plan', 'resume', planIds(env().XDG_STATE_HOME).at(-1) ?? '', '--by-hand-done');
		assert.match(await members(), /, started, m2, .*, false$/m);
	};

	it('replace a member that is down', async () => {
		await cluster.member(2).kill();
		const { stderr } = await run('member', 'replace', 'm2', '--by-hand-done', ...approval());
		assert.match(stderr, /Stopped at step "Start m2"/);
		await startAndResume();
	});

	it('remove a member, and add it again', async () => {
		await apply('member', 'remove', 'm2');
		assert.doesNotMatch(await members(), /m2/);
		await cluster.member(2).kill();
		const { stderr } = await run('member', 'add', 'm2', cluster.member(2).peerUrl, ...approval());
		assert.match(stderr, /Stopped at step "Start m2"/);
		await startAndResume();
	});

	it('change the peer URLs of a member', async () => {
		const { peerUrl } = cluster.member(2);
		const second = peerUrl.replace('127.0.0.1', 'localhost');
		await apply('member', 'update', 'm2', peerUrl, second);
		assert.ok((await members()).includes(second));
	});
});

describe('On etcd 3.5, whose quota is only in the metrics, a client port that serves only gRPC @integration', () => {
	it('allows to resolve NOSPACE with a larger quota, without a claim that it is in effect', async () => {
		const cluster = await startCluster({ version: '3.5', size: 1, grpcOnly: true, quotaBytes: 4 * MiB });
		try {
			await assert.rejects(cluster.fill({ bytes: 16 * MiB }), /space exceeded/);
			const state = join(cluster.dir, 'state');
			const flags = ['--endpoints', cluster.endpoints.join(), '--unlock', '--yes', '--cluster'];
			const id = await clusterIdOf(cluster);
			const run = (...args: string[]) => quorum([...args, ...flags, id], { XDG_STATE_HOME: state });
			const begun = await run('alarm', 'resolve', '--quota', String(64 * MiB));
			assert.match(begun.stderr, /m0 does not report its space quota, so the plan cannot check/);
			await raiseQuota(cluster, 64 * MiB);
			const { code, stderr } = await run('plan', 'resume', planIds(state).at(-1) ?? '', '--by-hand-done');
			assert.equal(code, 0, stderr);
			assert.doesNotMatch(stderr, /quota is at least/);
			await cluster.etcdctl(['put', 'after', 'alarm']);
		} finally {
			await cluster.close();
		}
	});
});

describe('A client port without TLS that serves only gRPC', () => {
	it('is found for an endpoint without a scheme', async () => {
		const cluster = await startCluster({ size: 1, grpcOnly: true });
		try {
			const { clientUrl } = cluster.member(0);
			assert.equal(await findScheme(new URL(clientUrl).host, 10_000, signal()), clientUrl);
		} finally {
			await cluster.close();
		}
	});
});
