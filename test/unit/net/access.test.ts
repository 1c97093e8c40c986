import assert from 'node:assert/strict';
import { createPrivateKey } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { opensslReason } from '../../../src/base/node/errors.ts';
import { secureContextOf } from '../../../src/net/access.ts';
import { silenceOfTls } from '../../../src/net/socket.ts';
import { makePki } from '../../support/pki.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';

describe('Certificates and keys of a connection', () => {
	const files: Record<'ca' | 'cert' | 'key' | 'otherKey', Buffer> = Object.assign({});
	let dir: string;

	before(async () => {
		dir = makeTempDir('access');
		const pki = await makePki(dir);
		files.ca = readFileSync(pki.ca.cert);
		files.cert = readFileSync(pki.client.cert);
		files.key = readFileSync(pki.client.key);
		files.otherKey = readFileSync(pki.server.key);
	});

	after(() => removeTempDir(dir));

	it('are accepted if they match', () => {
		const { ca, cert, key } = files;
		assert.ok(secureContextOf({ ca, cert, key }));
	});

	it('are rejected if one of them is missing', () => {
		const { cert, key } = files;
		assert.throws(() => secureContextOf({ cert }), /A client certificate and its key must/);
		assert.throws(() => secureContextOf({ key }), /A client certificate and its key must/);
	});

	it('are rejected with the name of the invalid file', () => {
		const { cert, key, otherKey } = files;
		assert.throws(() => secureContextOf({ ca: key }), /CA file .* no PEM certificate/);
		assert.throws(() => secureContextOf({ ca: Buffer.from('{}') }), /CA file .* no PEM certificate/);
		assert.throws(() => secureContextOf({ cert, key: otherKey }), /key.*its client certificate/);
		assert.throws(() => secureContextOf({ cert: Buffer.from('x'), key }), /PEM file/);
		assert.throws(() => secureContextOf({ cert, key: Buffer.from('x') }), /PEM file/);
	});

	it('have the same errors with BoringSSL, which desktop VS Code uses', () => {
		const reasons = [
			'error:05800074:x509 certificate routines::key values mismatch',
			'error:0b000074:X.509 certificate routines:OPENSSL_internal:KEY_VALUES_MISMATCH',
			'1:error:0b000074:X.509 certificate routines:OPENSSL_internal:KEY_VALUES_MISMATCH:../x509_cmp.c:252:\n',
		].map(message => opensslReason(new Error(message)));
		assert.deepEqual(reasons, Array(3).fill('key values mismatch'));
		const plain = new Error('error:100000f7:SSL routines:OPENSSL_internal:WRONG_VERSION_NUMBER');
		assert.match(silenceOfTls(plain, {}).message, /does not use TLS/);
	});

	it('require the passphrase of an encrypted key', () => {
		const { cert } = files;
		const cipher = { type: 'pkcs8', format: 'pem', cipher: 'aes-256-cbc', passphrase: 'opens' } as const;
		const key = Buffer.from(createPrivateKey(files.key).export(cipher));
		assert.ok(secureContextOf({ cert, key, passphrase: 'opens' }));
		assert.throws(() => secureContextOf({ cert, key }), /The client key of this connection is/);
		assert.throws(() => secureContextOf({ cert, key, passphrase: 'wrong' }), /The client key of this connection is/);
		// With a wrong passphrase, the decrypted data occasionally ends like a valid key.
		for (let index = 0; index < 1500; index++) {
			assert.throws(
				() => secureContextOf({ cert, key, passphrase: `wrong${index}` }),
				/The client key of this connection is/,
			);
		}
	});
});
