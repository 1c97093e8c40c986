import assert from 'node:assert/strict';
import { createPublicKey } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { HostFacts } from '../../../src/host/host-facts.ts';
import { runScript } from '../../../src/host/node/ask-host.ts';
import { localShell } from '../../../src/host/node/shell.ts';
import { stateAnswerScript, stateScript } from '../../../src/host/state/scripts.ts';
import { readStamps } from '../../../src/host/state/stamps.ts';
import { makeSelfSignedCertificate } from '../../../src/net/client-certificate.ts';
import { makeTempDir } from '../../support/temp-dir.ts';

const secret = btoa('a weak passphrase of 32 letters.');

// The scripts are for Linux hosts.
(process.platform === 'linux' ? describe : describe.skip)('the digests of the files of a host', () => {
	async function read(files: Record<string, string>, salt: string) {
		const folder = makeTempDir('stamps');
		const paths = Object.entries(files).map(([namedBy, text]) => {
			writeFileSync(join(folder, namedBy), text);
			return { namedBy, path: join(folder, namedBy), found: 'file' };
		});
		const node = { files: [], components: [{ paths }] };
		const asking = new HostFacts('');
		readStamps(asking, node, salt);
		const shell = localShell('here', new AbortController().signal);
		const output = await runScript(shell, stateScript, [stateAnswerScript, '20', ...asking.open]);
		const { stamps } = readStamps(new HostFacts(output), node, salt);
		const answers = new HostFacts(output);
		const sent = ['stamps', 'digests', 'keys'].flatMap(kind => answers.all(kind).map(({ text }) => text)).join();
		return { sent, own: paths.map(({ path }) => stamps.find(each => each.path === path)) };
	}

	it('are equal for one key as a private key, a public key and a certificate', async () => {
		const [one, other] = await Promise.all(['one', 'other'].map(name => makeSelfSignedCertificate(name)));
		const publicKey = createPublicKey(one.key).export({ type: 'spki', format: 'pem' });
		const { own, sent } = await read(
			{
				'service-account-signing-key-file': String(one.key),
				'service-account-key-file': `${publicKey}`,
				'client-ca-file': `${other.cert}\n${one.cert}`,
			},
			'salt',
		);
		const [[key], accepted, [otherKey, ofCertificate]] = own.map(({ keys }) => keys);
		assert.match(key, /^[\da-f]{12}$/);
		assert.deepEqual([accepted, ofCertificate], [[key], key]);
		assert.notEqual(otherKey, key);
		assert.doesNotMatch(sent, /KEY/);
	});

	it('depend on the salt but not on the format, and do not have the encryption key', async () => {
		const block = `providers:\n- aescbc:\n    keys:\n    - name: a\n      secret: "${secret}" # new\n- identity: {}\n`;
		const flow = `providers: [{aescbc: {keys: [{name: a, secret: ${secret}}]}}, {identity: {}}]`;
		const readOne = (text: string, salt: string) => read({ 'encryption-provider-config': text }, salt);
		const [a, b, salted] = await Promise.all([readOne(block, 'one'), readOne(flow, 'one'), readOne(block, 'two')]);
		assert.match(a.own[0].keys.join(), /^[\da-f]{12},identity$/);
		assert.deepEqual(b.own[0].keys, a.own[0].keys);
		assert.notEqual(salted.own[0].keys[0], a.own[0].keys[0]);
		assert.notEqual(salted.own[0].digest, a.own[0].digest);
		assert.ok(!a.sent.includes(secret));
	});
});
