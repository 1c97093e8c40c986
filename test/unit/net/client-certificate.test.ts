import assert from 'node:assert/strict';
import { createPrivateKey, webcrypto, X509Certificate } from 'node:crypto';
import { connect, createServer } from 'node:tls';
import type { AddressInfo } from 'node:net';
import { once } from 'node:events';
import 'reflect-metadata/lite';
import * as x509 from '@peculiar/x509';
import { makeClientCertificate, type Authority } from '../../../src/net/client-certificate.ts';

x509.cryptoProvider.set(webcrypto);

const rsa = {
	name: 'RSASSA-PKCS1-v1_5',
	hash: 'SHA-256',
	modulusLength: 2048,
	publicExponent: new Uint8Array([1, 0, 1]),
};
const p256 = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
const p384 = { name: 'ECDSA', namedCurve: 'P-384', hash: 'SHA-384' };

/** A CA as stored by kubeadm and Cluster API: PEM, with the key in its traditional format. */
async function authorityOf(
	algorithm: typeof rsa | typeof p256,
	isAuthority = true,
	hasKeyId = true,
): Promise<Authority> {
	const keys = await webcrypto.subtle.generateKey(algorithm, true, ['sign', 'verify']);
	const cert = await x509.X509CertificateGenerator.createSelfSigned({
		serialNumber: '01',
		name: 'CN=etcd-ca,O=Some Cluster',
		signingAlgorithm: algorithm,
		keys,
		extensions: [
			new x509.BasicConstraintsExtension(isAuthority, undefined, true),
			...(hasKeyId ? [new x509.SubjectKeyIdentifierExtension('0102030405')] : []),
		],
	});
	const der = Buffer.from(await webcrypto.subtle.exportKey('pkcs8', keys.privateKey));
	const key = createPrivateKey({ key: der, format: 'der', type: 'pkcs8' });
	const own = key.asymmetricKeyType === 'rsa' ? 'pkcs1' : 'sec1';
	// The traditional format is named after the kind of key.
	const pem = key.export({ type: own as 'pkcs1', format: 'pem' });
	return { cert: Buffer.from(cert.toString('pem')), key: Buffer.from(pem) };
}

const now = Date.parse('2026-03-04T05:06:07Z');
const wanted = { commonName: 'quorum', now, lifetimeMs: 600_000 };

describe('A client certificate issued by a CA', () => {
	for (const [name, algorithm] of Object.entries({ rsa, p256, p384 })) {
		it(`is signed by it for client authentication with the given lifetime (${name})`, async () => {
			const authority = await authorityOf(algorithm);
			const made = new X509Certificate((await makeClientCertificate(authority, wanted)).cert);
			const issuer = new X509Certificate(authority.cert);
			assert.ok(made.checkIssued(issuer));
			assert.ok(made.verify(issuer.publicKey));
			assert.equal(made.subject, 'CN=quorum');
			assert.deepEqual([made.ca, made.keyUsage], [false, ['1.3.6.1.5.5.7.3.2']]);
			assert.equal(made.validToDate.toISOString(), '2026-03-04T05:16:07.000Z');
			assert.equal(made.validFromDate.toISOString(), '2026-03-04T05:01:07.000Z');
		});
	}

	it('contains the authority key ID, which distinguishes CAs with the same name', async () => {
		const keyIdIn = (made: Buffer) =>
			new x509.X509Certificate(made.toString()).getExtension(x509.AuthorityKeyIdentifierExtension)?.keyId;
		assert.equal(keyIdIn((await makeClientCertificate(await authorityOf(p256), wanted)).cert), '0102030405');
		const bare = await authorityOf(p256, true, false);
		const hash = await new x509.X509Certificate(bare.cert.toString()).publicKey.getKeyIdentifier();
		assert.equal(keyIdIn((await makeClientCertificate(bare, wanted)).cert), Buffer.from(hash).toString('hex'));
	});

	it('is accepted by a TLS server that trusts only the CA', async () => {
		const authority = await authorityOf(p256);
		const { cert, key } = await makeClientCertificate(authority, { ...wanted, now: Date.now() });
		const server = createServer({ ...authority, ca: authority.cert, requestCert: true, rejectUnauthorized: true });
		await once(server.listen(0, '127.0.0.1'), 'listening');
		try {
			// A server that listens has a port.
			const { port } = server.address() as AddressInfo;
			const [[socket]] = await Promise.all([
				once(server, 'secureConnection'),
				once(connect({ port, host: '127.0.0.1', cert, key, rejectUnauthorized: false }), 'secureConnect'),
			]);
			assert.equal(socket.getPeerCertificate().subject.CN, 'quorum');
			socket.destroy();
		} finally {
			server.close();
		}
	});

	it('is unique and has its own key', async () => {
		const authority = await authorityOf(p256);
		const [one, other] = await Promise.all([1, 2].map(() => makeClientCertificate(authority, wanted)));
		assert.notDeepEqual(one?.key, other?.key);
		assert.notEqual(
			...([one, other].map(each => new X509Certificate(each?.cert ?? '').serialNumber) as [string, string]),
		);
		assert.ok(new X509Certificate(one?.cert ?? '').checkPrivateKey(createPrivateKey(one?.key ?? '')));
	});

	it('requires a CA certificate with its matching key, and errors do not contain the key', async () => {
		const [one, other] = [await authorityOf(p256), await authorityOf(p256)];
		const make = (authority: Authority) => () => makeClientCertificate(authority, wanted);
		await assert.rejects(make({ cert: one.cert, key: other.key }), /The certificate is not a CA certificate/);
		await assert.rejects(make(await authorityOf(p256, false)), /The certificate is not a CA certificate/);
		await assert.rejects(make({ ...one, key: Buffer.from('sesame') }), error => {
			assert.match(String(error), /Cannot read/);
			assert.doesNotMatch(String(error), /sesame/);
			return true;
		});
		await assert.rejects(make({ ...one, cert: Buffer.from('none') }), /Cannot read/);
	});
});
