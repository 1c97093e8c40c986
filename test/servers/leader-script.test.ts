import assert from 'node:assert/strict';
import { setTimeout } from 'node:timers/promises';
import { run } from '../../scripts/setup/exec.mjs';
import { leaderScript, noLeaderScript } from '../../src/host/leader.ts';
import { probeMembers } from '../../src/host/node/collect.ts';
import { localShell } from '../../src/host/node/shell.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { freePort } from '../support/ports.ts';

describe('the script that asks a host whether its cluster has quorum', () => {
	let cluster: Cluster;
	beforeEach(async () => {
		cluster = await startCluster({ size: 1 });
		await cluster.addLearner();
	});
	afterEach(() => cluster?.close());

	const valueOf = async (index: number) => {
		// A runbook prints this script, so it must bypass proxies by itself.
		const env = { ...process.env, http_proxy: `http://127.0.0.1:${await freePort()}`, no_proxy: '', NO_PROXY: '' };
		const args = ['-c', `${leaderScript}echo "$value"`, 'sh', '', '', '', cluster.member(index).clientUrl];
		return (await run('sh', args, { env })).trim();
	};

	it('ends within the 15 s of a precondition if etcd hangs at four URLs, as with kubeadm', async () => {
		const member = cluster.member(0);
		const ask = (script: string) =>
			run('timeout', ['15', 'sh', '-c', script, 'sh', '', '', '', ...Array(4).fill(member.clientUrl)]);
		await assert.rejects(ask(noLeaderScript), 'it has a leader');
		member.pause();
		try {
			const [, value] = await Promise.all([ask(noLeaderScript), ask(`${leaderScript}echo "[$value]"`)]);
			assert.equal(value.trim(), '[]');
		} finally {
			member.resume();
		}
	});

	it('does not believe a learner that has lost all voters', async () => {
		assert.deepEqual([await valueOf(0), await valueOf(1)], ['1', 'learner']);
		await cluster.member(0).kill();
		const metrics = async () => (await cluster.member(1).get('/metrics'))?.body ?? '';
		while (/^etcd_network_active_peers.* 1$/m.test(await metrics())) await setTimeout(100);
		assert.match(await metrics(), /^etcd_server_has_leader 1$/m);
		assert.equal(await valueOf(1), '');
	});
});

describe('A host that asks other members with TLS', () => {
	it('uses its peer certificate if its server certificate is not valid for clients', async () => {
		const cluster = await startCluster({ size: 1, tls: { server: { usages: ['serverAuth'] } } });
		try {
			assert.ok(cluster.pki);
			const { ca, server, peer } = cluster.pki;
			const ask = (flags: Record<string, string>) => {
				const look = { hostname: 'a', supervisor: 'none', flags, tools: {}, hasApiServer: false } as const;
				return probeMembers(localShell('a', AbortSignal.timeout(30_000)), look, cluster.endpoints);
			};
			const flags = { 'trusted-ca-file': ca.cert, 'cert-file': server.cert, 'key-file': server.key };
			assert.deepEqual(await ask(flags), []);
			const [answer] = await ask({ ...flags, 'peer-cert-file': peer.cert, 'peer-key-file': peer.key });
			assert.equal(answer?.[1].hasLeader, true);
		} finally {
			await cluster.close();
		}
	});
});
