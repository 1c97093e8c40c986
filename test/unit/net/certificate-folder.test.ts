import assert from 'node:assert/strict';
import { createPrivateKey } from 'node:crypto';
import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { findCertificateSets } from '../../../src/net/certificate-folder.ts';
import { makePki, type Pki } from '../../support/pki.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';

describe('The certificates in a folder', () => {
	let dir: string;
	let folder: string;
	let [etcd, peers, kubernetes]: Pki[] = [];

	before(async () => {
		dir = makeTempDir('certificate-folder');
		folder = join(dir, 'picked');
		[etcd, peers, kubernetes] = await Promise.all(
			['etcd-ca', 'etcd-peer-ca', 'kubernetes'].map(commonName =>
				makePki(join(dir, commonName), { ca: { commonName } }),
			),
		);
	});
	beforeEach(() => rmSync(folder, { recursive: true, force: true }));
	after(() => removeTempDir(dir));

	function write(name: string, ...sources: string[]): void {
		mkdirSync(dirname(join(folder, name)), { recursive: true });
		writeFileSync(join(folder, name), sources.map(source => readFileSync(source, 'utf8')).join(''));
	}

	/** `chain` follows the certificate in its file. */
	function put(name: string, { cert, key }, ...chain: string[]): void {
		write(`${name}.crt`, cert, ...chain);
		write(`${name}.key`, key);
	}

	async function find(issuers: string[] = []): Promise<string[]> {
		return (await findCertificateSets(folder, issuers, Date.now())).map(({ caFile, certFile, keyFile }) =>
			[caFile, certFile, keyFile].map(path => (path ? relative(folder, path).replaceAll('\\', '/') : '-')).join(' '),
		);
	}

	it('are those of the client in the folder of kubeadm, and a choice in the one above it', async () => {
		put('etcd/ca', etcd.ca);
		put('etcd/server', etcd.server);
		put('etcd/peer', etcd.peer);
		put('etcd/healthcheck-client', etcd.client);
		put('ca', kubernetes.ca);
		put('apiserver-kubelet-client', kubernetes.client);
		const healthcheck = 'etcd/ca.crt etcd/healthcheck-client.crt etcd/healthcheck-client.key';
		assert.deepEqual(await find(), [healthcheck]);
		put('apiserver-etcd-client', await etcd.issue('apiserver', { usages: ['clientAuth'] }));
		assert.deepEqual(await find(), ['etcd/ca.crt apiserver-etcd-client.crt apiserver-etcd-client.key', healthcheck]);
	});

	it('are not those of the peers in the folder of K3s and RKE2', async () => {
		put('server/tls/etcd/server-ca', etcd.ca);
		put('server/tls/etcd/peer-ca', peers.ca);
		put('server/tls/etcd/client', etcd.client, etcd.ca.cert);
		put('server/tls/etcd/server-client', etcd.server, etcd.ca.cert);
		put('server/tls/etcd/peer-server-client', peers.peer, peers.ca.cert);
		const expected = ['server-ca.crt', 'client.crt', 'client.key'].map(name => `server/tls/etcd/${name}`).join(' ');
		assert.deepEqual([await find(), await find(['CN=etcd-ca'])], [[expected], [expected]]);
	});

	it('have the CA that the server names, whatever the files are called', async () => {
		write('1', kubernetes.client.key);
		write('2', etcd.ca.cert);
		write('3', kubernetes.client.cert);
		write('4', kubernetes.ca.cert);
		write('5', kubernetes.ca.cert);
		put('other', etcd.client);
		symlinkSync(folder, join(folder, 'loop'), 'junction');
		assert.deepEqual(await find(['CN=kubernetes']), ['4 3 1']);
	});

	it('are valid ones before expired ones, and can have an encrypted key', async () => {
		write('ca.pem', etcd.ca.cert);
		put('old', await etcd.issue('old', { usages: ['clientAuth'], notAfter: new Date('2020-02-03') }));
		write('admin.pem', etcd.peer.cert);
		const how = { type: 'pkcs8', format: 'pem', cipher: 'aes-128-cbc', passphrase: 'not-real' } as const;
		writeFileSync(join(folder, 'admin-key.pem'), createPrivateKey(readFileSync(etcd.peer.key)).export(how));
		assert.deepEqual(await find(), ['ca.pem admin.pem admin-key.pem']);
	});

	it('can be a CA alone, whose own key is never used', async () => {
		put('ca', etcd.ca);
		assert.deepEqual(await find(), ['ca.crt - -']);
	});

	it('are an error if a certificate has neither its key nor a CA', async () => {
		write('client.crt', etcd.client.cert);
		write('client.key', etcd.server.key);
		await assert.rejects(find(), /has no CA certificate, and no client certificate with its key/);
	});
});
