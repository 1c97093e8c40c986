import assert from 'node:assert/strict';
import { createPrivateKey } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findFileProblem, isEncryptedKey } from '../../../../src/vscode/connection/file-problems.ts';
import { makePki, type Pki } from '../../../support/pki.ts';
import { makeTempDir, removeTempDir } from '../../../support/temp-dir.ts';

describe('A file in the connection wizard', () => {
	let dir: string;
	let pki: Pki;

	before(async () => {
		dir = makeTempDir('wizard-files');
		pki = await makePki(dir);
	});
	after(() => removeTempDir(dir));

	const fileOf = (name: string, ...parts: (string | Buffer)[]) => {
		writeFileSync(join(dir, name), parts.join(''));
		return join(dir, name);
	};
	const problem = async (...args: Parameters<typeof findFileProblem>) => {
		const found = await findFileProblem(...args);
		return found ? `${found.isWarning ? 'warning' : 'error'}: ${found.message}` : 'none';
	};
	const ofKey = (keyFile: string, passphrase?: string) =>
		problem('keyFile', { certFile: pki.client.cert, keyFile }, passphrase);

	it('is accepted if it fits, is optional, or has both certificate and key', async () => {
		const both = fileOf('both.pem', readFileSync(pki.client.key), readFileSync(pki.client.cert));
		for (const field of ['caFile', 'certFile', 'keyFile'] as const) {
			assert.equal(await problem(field, {}), 'none');
			assert.equal(await problem(field, { caFile: pki.ca.cert, certFile: both, keyFile: both }), 'none');
		}
	});

	it('is refused if it is missing, a folder, not PEM, or damaged', async () => {
		assert.match(await problem('caFile', { caFile: join(dir, 'typo.crt') }), /^error: Cannot read file .*typo\.crt/);
		assert.match(await problem('caFile', { caFile: dir }), /^error: .*not a regular file/);
		assert.match(await problem('caFile', { caFile: fileOf('text', 'hello') }), /^error: .*no certificate/);
		const cut = (path: string) => fileOf('cut', readFileSync(path, 'utf8').replace(/\n.*/, ''));
		assert.match(await problem('certFile', { certFile: cut(pki.client.cert) }), /^error: .*damaged/);
		assert.match(await ofKey(cut(pki.client.key)), /^error: .*damaged/);
	});

	it('is refused if certificate and key are swapped or do not match', async () => {
		assert.match(await problem('certFile', { certFile: pki.client.key }), /^error: .*private key, not a certificate/);
		assert.match(await ofKey(pki.client.cert), /^error: .*certificate, not a private key/);
		assert.match(await ofKey(pki.server.key), /^error: .*does not match the client certificate "CN=client"/);
		assert.match(await ofKey(''), /^error: Enter the private key/);
	});

	it('has a warning if a server will not accept it', async () => {
		const ofIssued = async (options: Parameters<Pki['issue']>[1]) =>
			problem('certFile', { certFile: (await pki.issue('odd', options)).cert });
		assert.match(await ofIssued({ notAfter: new Date('2020-02-03') }), /^warning: .*expired on 2020-02-03/);
		assert.match(await ofIssued({ notBefore: new Date('2999-01-01') }), /^warning: .*not valid before 2999/);
		assert.match(await ofIssued({ usages: ['serverAuth'] }), /^warning: .*client authentication/);
		assert.match(await problem('caFile', { caFile: pki.client.cert }), /^warning: .*not a CA.*etcd-ca/);
	});

	it('can be a bundle with an expired and a valid CA', async () => {
		const old = await makePki(join(dir, 'old'), { ca: { notAfter: new Date('2020-02-03') } });
		assert.match(await problem('caFile', { caFile: old.ca.cert }), /^warning: .*expired/);
		const caFile = fileOf('bundle', readFileSync(old.ca.cert), readFileSync(pki.ca.cert));
		assert.equal(await problem('caFile', { caFile }), 'none');
	});

	for (const type of ['pkcs8', 'sec1'] as const) {
		it(`needs the right passphrase if it is an encrypted ${type} key`, async () => {
			const encrypted = (path: string) =>
				fileOf(
					type,
					createPrivateKey(readFileSync(path)).export({ type, format: 'pem', cipher: 'aes-128-cbc', passphrase: ' a' }),
				);
			const key = encrypted(pki.client.key);
			assert.deepEqual([await isEncryptedKey(key), await isEncryptedKey(pki.client.key)], [true, false]);
			assert.equal(await ofKey(key), 'none');
			assert.equal(await ofKey(key, 'a'), 'error: The passphrase is wrong.');
			assert.equal(await ofKey(key, ' a'), 'none');
			assert.match(await ofKey(encrypted(pki.server.key), ' a'), /does not match/);
		});
	}
});
