import { createPrivateKey, KeyObject, webcrypto, type X509Certificate } from 'node:crypto';
import { ExpectedError, messageOf } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { parsePem } from './certificates.ts';
import { opensslReason } from '../base/node/errors.ts';

/** A CA certificate and its key, in PEM. */
export interface Authority {
	readonly cert: Buffer;
	readonly key: Buffer;
}

export interface Wanted {
	/** etcd uses it as the user name if authentication is enabled. */
	readonly commonName: string;
	readonly now: number;
	readonly lifetimeMs: number;
}

/** Clock skew tolerance: the certificate is also valid for servers whose clock is behind by this time. */
const backdatedMs = 5 * 60_000;

interface PemPair {
	readonly cert: Buffer;
	readonly key: Buffer;
}

/** Creates a client certificate and its key in memory, signed by a CA. */
export async function makeClientCertificate(authority: Authority, wanted: Wanted): Promise<PemPair> {
	const [ca, signer] = readCa(authority);
	const { x509 } = await import('./x509.ts');
	const issuer = new x509.X509Certificate(new Uint8Array(ca.raw));
	const ownId = issuer.getExtension(x509.SubjectKeyIdentifierExtension)?.keyId;
	const keys = await makeKeys();
	const cert = await x509.X509CertificateGenerator.create({
		// The name as text would lose its string types. Servers compare the bytes.
		issuer: issuer.subjectName,
		subject: [{ CN: [wanted.commonName] }],
		notBefore: new Date(wanted.now - backdatedMs),
		notAfter: new Date(wanted.now + wanted.lifetimeMs),
		publicKey: keys.publicKey,
		signingKey: await signingKeyOf(signer, issuer.publicKey.algorithm),
		extensions: [
			new x509.BasicConstraintsExtension(false, undefined, true),
			new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
			new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.clientAuth]),
			ownId
				? new x509.AuthorityKeyIdentifierExtension(ownId)
				: await x509.AuthorityKeyIdentifierExtension.create(issuer.publicKey),
		],
	});
	return pairOf(cert.toString('pem'), keys.privateKey);
}

/** A certificate for a server and its client in this process. It is valid at any time, so that a wrong clock has no effect. */
export async function makeSelfSignedCertificate(hostName: string): Promise<PemPair> {
	const { x509 } = await import('./x509.ts');
	const keys = await makeKeys();
	const cert = await x509.X509CertificateGenerator.createSelfSigned({
		name: [{ CN: [hostName] }],
		notBefore: new Date(0),
		// No expiry: RFC 5280, 4.1.2.5.
		notAfter: new Date('9999-12-31T23:59:59Z'),
		keys,
		extensions: [new x509.SubjectAlternativeNameExtension([{ type: 'dns', value: hostName }])],
	});
	return pairOf(cert.toString('pem'), keys.privateKey);
}

function makeKeys(): Promise<webcrypto.CryptoKeyPair> {
	return webcrypto.subtle.generateKey({ name: 'ECDSA', namedCurve: 'P-256' }, true, ['sign', 'verify']);
}

function pairOf(cert: string, key: webcrypto.CryptoKey): PemPair {
	return {
		cert: Buffer.from(`${cert}\n`),
		key: Buffer.from(KeyObject.from(key).export({ type: 'pkcs8', format: 'pem' })),
	};
}

async function signingKeyOf(key: KeyObject, algorithm: webcrypto.Algorithm): Promise<webcrypto.CryptoKey> {
	const bytes = key.export({ type: 'pkcs8', format: 'der' });
	try {
		return await webcrypto.subtle.importKey('pkcs8', bytes, { ...algorithm, hash: 'SHA-256' }, false, ['sign']);
	} catch {
		const type = key.asymmetricKeyDetails?.namedCurve ?? key.asymmetricKeyType ?? '?';
		throw new ExpectedError(t('Quorum cannot sign with this type of CA key: {0}', type));
	} finally {
		bytes.fill(0);
	}
}

function readCa({ cert, key }: Authority): [X509Certificate, KeyObject] {
	const [issuer] = certificatesIn(cert);
	const signer = keyIn(key);
	if (!issuer?.ca || !issuer.checkPrivateKey(signer)) {
		throw new ExpectedError(t('The certificate is not a CA certificate, or the key does not match it.'));
	}
	return [issuer, signer];
}

function certificatesIn(pem: Buffer): X509Certificate[] {
	try {
		return parsePem(pem);
	} catch (error) {
		throw new ExpectedError(t('Cannot read the CA certificate: {0}', messageOf(error)));
	}
}

function keyIn(pem: Buffer): KeyObject {
	try {
		return createPrivateKey(pem);
	} catch (error) {
		// OpenSSL's error contains no part of the key.
		throw new ExpectedError(t('Cannot read the CA key: {0}', opensslReason(error)));
	}
}
