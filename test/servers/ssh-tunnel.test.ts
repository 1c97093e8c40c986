import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { calls } from '../../src/etcd/client/calls.ts';
import { reply } from '../../src/etcd/client/ask.ts';
import { MemberClient } from '../../src/etcd/client/member-client.ts';
import { HostSession } from '../../src/net/ssh/session.ts';
import type { RemoteIdentity } from '../../src/net/ssh/tunnel-script.ts';
import { Tunnel } from '../../src/net/ssh/tunnel.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { startSshHosts, type SshHosts } from '../support/ssh-hosts.ts';

describe('Tunnel', () => {
	const files = { caFile: '/root/ca.crt', certFile: '/root/client.crt', keyFile: '/root/client.key' };
	let hosts: SshHosts;
	let cluster: Cluster;
	let tunnel: Tunnel;
	let session: HostSession;

	before(async () => {
		[hosts, cluster] = await Promise.all([
			startSshHosts({ names: ['cp-1'], programs: {} }),
			startCluster({ size: 1, tls: true }),
		]);
		const pki = cluster.pki ?? assert.fail('The cluster has no certificates.');
		const old = await pki.issue('old', { usages: ['clientAuth'], notAfter: new Date('2020-01-01') });
		const [ca = '', cert = '', key = '', oldCert = '', oldKey = ''] = [
			pki.ca.cert,
			pki.client.cert,
			pki.client.key,
			old.cert,
			old.key,
		].map(path => readFileSync(path, 'utf8'));
		const kubeconfig = Object.entries({ 'certificate-authority': ca, 'client-certificate': cert, 'client-key': key })
			.map(([name, pem]) => `    ${name}-data: ${btoa(pem)}\n`)
			.join('');
		const texts = {
			'ca.crt': ca,
			'client.crt': cert,
			'client.key': key,
			'old.crt': oldCert,
			'old.key': oldKey,
			'admin.conf': kubeconfig,
		};
		for (const [name, text] of Object.entries(texts)) {
			await hosts.run('cp-1', `cat >/root/${name}`, text);
		}
		session = new HostSession({ name: 'cp-1', destination: 'cp-1', configFile: hosts.configFile, sudo: false });
		tunnel = new Tunnel(session, 'cp-1');
	});
	after(async () => {
		await Promise.all([hosts.close(), cluster.close()]);
		session.close();
	});

	async function status(identity: RemoteIdentity, url = cluster.member(0).clientUrl, serverName?: string) {
		const access = { dial: tunnel.dialAs(identity, 20_000), isTlsRemote: true, ...(serverName && { serverName }) };
		const client = new MemberClient(url, access, { timeoutMs: 30_000, signal: AbortSignal.timeout(30_000) });
		const result = await reply(client, () => client.call(calls.status)).finally(() => client.close());
		return 'answer' in result
			? 'answered'
			: `${result.silence.cause ?? result.silence.stage}: ${result.silence.message}`;
	}

	it('reaches etcd with a key that is in a file or a kubeconfig on the host', async () => {
		assert.equal(await status(files), 'answered');
		assert.equal(await status({ kubeconfig: '/root/admin.conf' }), 'answered');
		assert.ok(tunnel.roundTripMs > 0);
	});

	it('opens more connections in one login than sshd allows sessions', async () => {
		assert.deepEqual(
			new Set(await Promise.all(Array.from({ length: 14 }, () => status(files)))),
			new Set(['answered']),
		);
		assert.equal(hosts.host('cp-1').loginsOf('ops'), 1);
	});

	it('tells a closed port and rejected certificates from its own failure', async () => {
		assert.match(await status(files, 'https://127.0.0.1:1'), /^tcp: .*ECONNREFUSED/);
		assert.match(await status(files, 'http://127.0.0.1:1'), /^tcp: .*ECONNREFUSED/);
		assert.match(await status(files, undefined, 'other.example'), /^tls: .*hostname mismatch/i);
		assert.match(
			await status({ ...files, certFile: '/root/old.crt', keyFile: '/root/old.key' }),
			/^tls: .*rejected the client/,
		);
		assert.match(await status({ ...files, keyFile: '/root/none.key' }), /^omitted: .*could not connect from cp-1/);
	});
});
