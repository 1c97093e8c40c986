import assert from 'node:assert/strict';
import { createPrivateKey } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { testConnection } from '../../src/connect/test-connection.ts';
import type { Connection } from '../../src/etcd/connection/connection.ts';
import { quorum } from '../support/command-line.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { makePki, type Pki } from '../support/pki.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';

async function testWith(connection: Partial<Connection>, password?: string, timeoutMs = 5000) {
	const full = { name: 'test', endpoints: [], ...connection };
	const secrets = password === undefined ? {} : { password };
	return testConnection(full, secrets, timeoutMs, new AbortController().signal);
}

describe('testConnection', () => {
	let cluster: Cluster;
	let pki: Pki;
	let otherPki: Pki;
	let files: Partial<Connection>;
	const dir = makeTempDir('test-connection');

	before(async () => {
		cluster = await startCluster({ version: '3.6', size: 1, tls: true });
		assert.ok(cluster.pki);
		pki = cluster.pki;
		otherPki = await makePki(join(dir, 'other-pki'));
		files = {
			endpoints: cluster.endpoints,
			caFile: pki.ca.cert,
			certFile: pki.client.cert,
			keyFile: pki.client.key,
		};
	});

	after(async () => {
		await cluster.close();
		removeTempDir(dir);
	});

	it('returns member ID, version, role, and both certificates if it succeeds', async () => {
		const { endpoints, ownCertificate } = await testWith(files);
		assert.deepEqual(
			endpoints.map(({ stage, advice }) => [stage, advice]),
			[['passed', undefined]],
		);
		assert.match(endpoints[0]?.message ?? '', /^etcd 3\.6\.\d+, member [0-9a-f]+, leader$/);
		assert.match(
			endpoints[0]?.certificate ?? '',
			/"CN=server" for localhost, 127\.0\.0\.1, issued by "CN=etcd-ca", valid/,
		);
		assert.match(ownCertificate ?? '', /"CN=client"/);
	});

	it('returns the stage at which each endpoint failed', async () => {
		const { endpoints } = await testWith({
			...files,
			endpoints: ['https://nowhere.invalid:2379', 'https://127.0.0.1:1', ...cluster.endpoints],
		});
		assert.deepEqual(
			endpoints.map(({ stage }) => stage),
			['dns', 'tcp', 'passed'],
		);
		assert.ok(endpoints.slice(0, 2).every(({ advice }) => advice !== undefined));
	});

	it('reports TLS and the server certificate if a CA, a server name, or a client certificate is not valid', async () => {
		const refused: Partial<Connection>[] = [
			{ ...files, caFile: otherPki.ca.cert },
			{ ...files, serverName: 'other.example' },
			{ endpoints: cluster.endpoints, caFile: pki.ca.cert },
			{ ...files, certFile: otherPki.client.cert, keyFile: otherPki.client.key },
		];
		for (const connection of refused) {
			const { endpoints } = await testWith(connection);
			assert.deepEqual(
				endpoints.map(({ stage }) => stage),
				['tls'],
			);
			assert.match(endpoints[0]?.certificate ?? '', /"CN=server"/);
		}
	});

	it('lists the trusted CAs if they did not issue the server certificate', async () => {
		const { endpoints } = await testWith({ ...files, caFile: otherPki.ca.cert });
		assert.match(endpoints[0]?.message ?? '', /issued by "CN=etcd-ca".* Trusted CAs: "CN=etcd-ca"\.$/);
		const { caFile, ...withoutCa } = files;
		assert.ok(caFile);
		assert.match((await testWith(withoutCa)).endpoints[0]?.message ?? '', /Trusted CAs: the system CA certificates/);
	});

	it('reads the passphrase of an encrypted key from a file on the command line', async () => {
		const key = createPrivateKey(readFileSync(pki.client.key));
		const keyFile = join(dir, 'encrypted.key');
		writeFileSync(keyFile, key.export({ type: 'pkcs8', format: 'pem', cipher: 'aes-256-cbc', passphrase: 'open' }));
		const passphrases = ['open', 'wrong'].map(word => {
			const file = join(dir, word);
			writeFileSync(file, `${word}\n`);
			return file;
		});
		const run = (passphraseFile = '') =>
			quorum([
				...['diagnose', '--endpoints', cluster.endpoints.join(), '--window', '0', '--fail-on', 'never'],
				...['--cacert', pki.ca.cert, '--cert', pki.client.cert, '--key', keyFile],
				...['--passphrase-file', passphraseFile],
			]);
		const [opened, refused] = await Promise.all(passphrases.map(run));
		assert.equal(opened?.code, 0, opened?.stderr);
		assert.equal(refused?.code, 2);
		assert.match(refused?.stderr ?? '', /is encrypted, and the passphrase is missing or wrong/);
	});

	it('skips the verification of certificates only on request', async () => {
		const connection = { ...files, caFile: otherPki.ca.cert };
		assert.equal((await testWith({ ...connection, skipVerify: true })).endpoints[0]?.stage, 'passed');
	});

	it('reports the timeout if a member does not respond', async () => {
		const member = cluster.member(0);
		member.pause();
		try {
			const started = performance.now();
			assert.equal((await testWith(files, undefined, 700)).endpoints[0]?.stage, 'deadline');
			assert.ok(performance.now() - started < 2000);
		} finally {
			member.resume();
		}
	});

	it('accepts a user if authentication is disabled', async () => {
		const { endpoints } = await testWith({ ...files, user: 'root' }, 'needless');
		assert.equal(endpoints[0]?.stage, 'passed');
	});

	it('reports failed authentication and missing permissions', async () => {
		await cluster.etcdctl(['user', 'add', 'root:secret']);
		await cluster.etcdctl(['user', 'add', 'reader:secret']);
		await cluster.etcdctl(['user', 'grant-role', 'root', 'root']);
		await cluster.etcdctl(['auth', 'enable']);
		const stage = async (user?: string, password?: string) =>
			(await testWith({ ...files, ...(user && { user }) }, password)).endpoints[0]?.stage;
		assert.equal(await stage('root', 'secret'), 'passed');
		assert.equal(await stage('root', 'wrong'), 'authentication');
		assert.equal(await stage('reader', 'secret'), 'permission');
	});
});
