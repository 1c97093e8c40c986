import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { reply } from '../../src/etcd/client/ask.ts';
import { calls } from '../../src/etcd/client/calls.ts';
import { MemberClient } from '../../src/etcd/client/member-client.ts';
import { leaderScript } from '../../src/host/leader.ts';
import { HostSession } from '../../src/net/ssh/session.ts';
import { Tunnel } from '../../src/net/ssh/tunnel.ts';
import { startCluster } from '../support/etcd-cluster.ts';
import { makePki } from '../support/pki.ts';
import { startSshHosts } from '../support/ssh-hosts.ts';

describe('A host with the certificates of an intermediate CA', function () {
	this.timeout(60_000);
	let hosts, cluster, tunnel, session, pki, foreign;

	before(async () => {
		hosts = await startSshHosts({ names: ['cp-1'], programs: {} });
		cluster = await startCluster({ size: 1, tls: { hasRoot: true } });
		({ pki } = cluster);
		foreign = await makePki(join(pki.dir, 'foreign'), { hasRoot: true });
		// Short enough for a socket.
		session = new HostSession({ name: 'cp-1', destination: 'cp-1', configFile: hosts.configFile, sudo: false });
		tunnel = new Tunnel(session, 'cp-1');
	});
	after(async () => {
		await Promise.all([hosts?.close(), cluster?.close()]);
		session.close();
	});

	/** The replies to a client with these files, and to one with a kubeconfig that contains them. */
	async function overSsh(ca, { cert, key }, serverName?: string) {
		const files = { 'certificate-authority': ca, 'client-certificate': cert, 'client-key': key };
		const pems = Object.entries(files).map(([name, path]) => [name, readFileSync(path, 'utf8')] as const);
		for (const [name, pem] of pems) await hosts.run('cp-1', `cat >/root/${name}`, pem);
		await hosts.run('cp-1', 'cat >/root/config', pems.map(([name, pem]) => `  ${name}-data: ${btoa(pem)}\n`).join(''));
		const [caFile, certFile, keyFile] = pems.map(([name]) => `/root/${name}`);
		const replies = [{ caFile, certFile, keyFile }, { kubeconfig: '/root/config' }].map(async identity => {
			const access = { dial: tunnel.dialAs(identity, 20_000), isTlsRemote: true, ...(serverName && { serverName }) };
			const budget = { timeoutMs: 30_000, signal: AbortSignal.timeout(30_000) };
			const client = new MemberClient(cluster.endpoints[0], access, budget);
			const result = await reply(client, () => client.call(calls.status)).finally(() => client.close());
			return 'answer' in result ? 'answered' : result.silence.message;
		});
		return [...new Set(await Promise.all(replies))].join('\n');
	}

	/** Recovery asks with curl. */
	const leaderValue = (ca, { cert, key }) =>
		spawnSync('sh', ['-c', `${leaderScript}echo "$value"`, 'sh', ca, cert, key, cluster.endpoints[0]], {
			encoding: 'utf8',
		}).stdout.trim();

	it('reaches etcd if the CA file lacks the root', async () => {
		assert.equal(await overSsh(pki.ca.cert, pki.client), 'answered');
		assert.equal(leaderValue(pki.ca.cert, pki.client), '1');
	});

	it('still refuses another CA of the same name, and another server name', async () => {
		assert.match(await overSsh(foreign.ca.cert, pki.client), /^The TLS handshake failed: server certificate: [^\n]+$/);
		assert.match(await overSsh(pki.ca.cert, pki.client, 'other.example'), /^[^\n]+hostname mismatch$/i);
		assert.equal(leaderValue(foreign.ca.cert, pki.client), '');
	});

	it('reaches etcd if the CA file is the root, and each certificate file has the chain', async () => {
		const intermediate = readFileSync(pki.ca.cert);
		const chained = await pki.issue('chained', { usages: ['clientAuth'] });
		for (const { cert } of [chained, pki.server, pki.peer]) appendFileSync(cert, intermediate);
		appendFileSync(join(pki.dir, 'harness.crt'), intermediate);
		writeFileSync(pki.ca.cert, readFileSync(pki.root.cert));
		await cluster.member(0).restart();
		assert.equal(await overSsh(pki.root.cert, chained), 'answered');
		assert.equal(leaderValue(pki.root.cert, chained), '1');
		assert.notEqual(await overSsh(pki.root.cert, pki.client), 'answered');
	});
});
