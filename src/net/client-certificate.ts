import {
	createHash,
	createPrivateKey,
	generateKeyPairSync,
	randomBytes,
	sign,
	X509Certificate,
	type KeyObject,
} from 'node:crypto';
import { ExpectedError, messageOf } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { parsePem } from './certificates.ts';
import { opensslReason } from '../base/node/errors.ts';
import { der, partsOf, derContent } from './der.ts';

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

/**
 * Creates a client certificate and its key in memory, signed by a CA. Node.js can create keys and signatures, but no
 * certificates. A library for this one case would be larger than everything else that the command line loads.
 */
export function makeClientCertificate(
	authority: Authority,
	wanted: Wanted,
): { readonly cert: Buffer; readonly key: Buffer } {
	const [issuer, signer] = readCa(authority);
	const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
	const algorithm = algorithmOf(signer);
	const body = der.sequence(
		der.explicit(0, der.integer(Buffer.of(2))),
		der.integer(serialNumber()),
		algorithm.id,
		subjectOf(issuer),
		der.sequence(
			der.utcTime(new Date(wanted.now - backdatedMs)),
			der.utcTime(new Date(wanted.now + wanted.lifetimeMs)),
		),
		nameOf(wanted.commonName),
		publicKey.export({ type: 'spki', format: 'der' }),
		der.explicit(3, der.sequence(...clientExtensions, authorityKeyOf(issuer))),
	);
	return signed(body, signer, privateKey);
}

/** A certificate for a server and its client in this process. It is valid at any time, so that a wrong clock has no effect. */
export function makeSelfSignedCertificate(hostName: string): { readonly cert: Buffer; readonly key: Buffer } {
	const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
	const names = der.sequence(der.oid('2.5.29.17'), der.octets(der.sequence(der.implicit(2, Buffer.from(hostName)))));
	const body = der.sequence(
		der.explicit(0, der.integer(Buffer.of(2))),
		der.integer(serialNumber()),
		algorithmOf(privateKey).id,
		nameOf(hostName),
		der.sequence(der.utcTime(new Date(0)), der.noExpiry),
		nameOf(hostName),
		publicKey.export({ type: 'spki', format: 'der' }),
		der.explicit(3, der.sequence(names)),
	);
	return signed(body, privateKey, privateKey);
}

function signed(
	body: Buffer,
	signer: KeyObject,
	privateKey: KeyObject,
): { readonly cert: Buffer; readonly key: Buffer } {
	const algorithm = algorithmOf(signer);
	const whole = der.sequence(body, algorithm.id, der.bits(sign(algorithm.hash, body, signer)));
	return {
		cert: Buffer.from(new X509Certificate(whole).toString()),
		key: Buffer.from(privateKey.export({ type: 'pkcs8', format: 'pem' })),
	};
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

interface Algorithm {
	readonly id: Buffer;
	readonly hash: string | null;
}

function algorithmOf({ asymmetricKeyType }: KeyObject): Algorithm {
	switch (asymmetricKeyType) {
		case 'rsa':
			return { id: der.sequence(der.oid('1.2.840.113549.1.1.11'), der.null), hash: 'sha256' };
		case 'ec':
			return { id: der.sequence(der.oid('1.2.840.10045.4.3.2')), hash: 'sha256' };
		case 'ed25519':
			return { id: der.sequence(der.oid('1.3.101.112')), hash: null };
		default:
			throw new ExpectedError(t('Quorum cannot sign with this type of CA key: {0}', asymmetricKeyType ?? '?'));
	}
}

function serialNumber(): Buffer {
	const bytes = randomBytes(16);
	bytes[0] = ((bytes[0] ?? 0) & 0x3f) | 0x40;
	return bytes;
}

/** Copied byte by byte from the CA: clients match issuer and subject this way. */
function subjectOf({ raw }: X509Certificate): Buffer {
	const [body] = partsOf(raw);
	const fields = body ? partsOf(body) : [];
	// Version (missing in version 1), serial number, algorithm, issuer, validity, subject.
	const subject = fields[(fields[0]?.[0] ?? 0) === 0xa0 ? 5 : 4];
	if (!subject) {
		throw new ExpectedError(t('Cannot read the CA certificate: {0}', '?'));
	}
	return subject;
}

function nameOf(commonName: string): Buffer {
	return der.sequence(der.set(der.sequence(der.oid('2.5.4.3'), der.utf8(commonName))));
}

/** The key identifier of the CA (RFC 5280, 4.2.1.1); the SHA-1 hash of its public key if its certificate has none. */
function authorityKeyOf({ raw, publicKey }: X509Certificate): Buffer {
	const fields = partsOf(partsOf(raw)[0] ?? Buffer.alloc(0));
	const extensions = partsOf(
		partsOf(fields.find(field => field[0] === 0xa3) ?? der.sequence(der.sequence()))[0] ?? der.null,
	);
	const own = extensions
		.map(partsOf)
		.find(([id]) => id?.equals(der.oid('2.5.29.14')))
		?.at(-1);
	const [, bits = der.null] = partsOf(publicKey.export({ type: 'spki', format: 'der' }));
	const id = own ? derContent(derContent(own)) : createHash('sha1').update(derContent(bits).subarray(1)).digest();
	return der.sequence(der.oid('2.5.29.35'), der.octets(der.sequence(der.implicit(0, id))));
}

/** Not a CA; for digital signatures; for client authentication. */
const clientExtensions = [
	der.sequence(der.oid('2.5.29.19'), der.true, der.octets(der.sequence())),
	der.sequence(der.oid('2.5.29.15'), der.true, der.octets(der.bits(Buffer.of(0x80), 7))),
	der.sequence(der.oid('2.5.29.37'), der.octets(der.sequence(der.oid('1.3.6.1.5.5.7.3.2')))),
];
