import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { decryptWith } from '../../../src/backup/node/decrypt-values.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';

describe('A value in a secretbox', () => {
	let dir: string;
	before(() => (dir = makeTempDir('secretbox')));
	after(() => removeTempDir(dir));

	const secret = Buffer.alloc(32, 7);
	/** Sealed by golang.org/x/crypto/nacl/secretbox, which the API server uses. */
	const box =
		'AAECAwQFBgcICQoLDA0ODxAREhMUFRYX7QLMlUYPoqcO8x66SaaO4fs+ny7nAAflkfgifxG/MreZmzyQV51czrloZbKMA+V7oFsHYfnpw48=';
	const stored = Buffer.concat([Buffer.from('k8s:enc:secretbox:v1:k1:'), Buffer.from(box, 'base64')]);
	const open = async (value: Uint8Array, key: Buffer) => {
		const file = join(dir, 'encryption.json');
		const keys = [{ name: 'k1', secret: key.toString('base64') }];
		writeFileSync(file, JSON.stringify({ resources: [{ providers: [{ secretbox: { keys } }] }] }));
		return (await decryptWith(file))('/registry/secrets/a/b', value);
	};

	it('is decrypted at any position in memory', async () => {
		for (const offset of [0, 1, 2, 3]) {
			const value = Buffer.concat([Buffer.alloc(offset), stored]).subarray(offset);
			assert.equal(Buffer.from(await open(value, secret)).toString(), 'a value that is longer than half a block');
		}
	});

	it('stays as it is if the key is wrong or the value is damaged', async () => {
		for (const [value, key] of [
			[stored, Buffer.alloc(32, 8)],
			[stored, secret.subarray(16)],
			[stored.subarray(0, -1), secret],
			[stored.subarray(0, 30), secret],
		] as const) {
			assert.deepEqual(await open(Buffer.from(value), key), value);
		}
	});
});
