import { createDecipheriv } from 'node:crypto';
import { xsalsa20poly1305 } from '@noble/ciphers/salsa.js';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { readDocument } from '../../base/node/read-file.ts';
import { readPlainYaml } from '../../config/parse/yaml/plain-yaml.ts';
import { itemsOf, textOf, type Json } from '../../model/kubernetes.ts';
import type { Decrypt } from '../../storage/format/kept-history.ts';

type Cipher = (sealed: Uint8Array, secret: Uint8Array, key: string) => Uint8Array;

const ciphers: Readonly<Record<string, Cipher>> = {
	secretbox(sealed, secret) {
		return xsalsa20poly1305(secret, sealed.subarray(0, 24)).decrypt(sealed.subarray(24));
	},
	aescbc(sealed, secret) {
		const cipher = createDecipheriv(`aes-${secret.length * 8}-cbc`, secret, sealed.subarray(0, 16));
		return Buffer.concat([cipher.update(sealed.subarray(16)), cipher.final()]);
	},
	// The key in etcd is authenticated, so that values cannot be exchanged.
	aesgcm(sealed, secret, key) {
		const cipher = createDecipheriv(`aes-${secret.length * 8}-gcm` as 'aes-256-gcm', secret, sealed.subarray(0, 12));
		cipher.setAAD(Buffer.from(key, 'latin1')).setAuthTag(sealed.subarray(-16));
		return Buffer.concat([cipher.update(sealed.subarray(12, -16)), cipher.final()]);
	},
};

/** `k8s:enc:aescbc:v1:KEY:` */
const headPattern = /^k8s:enc:(\w+):v1:([^:]+):/;

/** Reads an EncryptionConfiguration. Its keys stay in memory. */
export async function decryptWith(path: string): Promise<Decrypt> {
	const config = readPlainYaml(await readDocument(path)) as Json;
	const secrets = new Map<string, Uint8Array>();
	for (const provider of itemsOf(config, 'resources').flatMap(each => itemsOf(each, 'providers'))) {
		for (const name of Object.keys(ciphers)) {
			for (const key of itemsOf(provider, name, 'keys')) {
				const secret = Buffer.from(textOf(key, 'secret') ?? '', 'base64');
				secrets.set(`${name}:${textOf(key, 'name') ?? ''}`, secret);
			}
		}
	}
	if (secrets.size === 0) {
		throw new ExpectedError(
			t('{0} contains no keys for secretbox, aescbc or aesgcm. Values of a KMS plugin cannot be decrypted here.', path),
		);
	}
	return (key, value) => {
		const [head, name = '', keyName = ''] =
			headPattern.exec(Buffer.from(value.subarray(0, 300)).toString('latin1')) ?? [];
		const secret = secrets.get(`${name}:${keyName}`);
		return (head && secret && opened(() => ciphers[name]?.(value.subarray(head.length), secret, key))) || value;
	};
}

/** Undefined if the key has the right name but another value. */
function opened(decrypt: () => Uint8Array | undefined): Uint8Array | undefined {
	try {
		return decrypt();
	} catch (error) {
		if (error instanceof Error) {
			return undefined;
		}
		throw error;
	}
}
