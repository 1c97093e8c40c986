import assert from 'node:assert/strict';
import { globSync, readFileSync, statSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { withoutRandomWords } from '../../src/base/random-words.ts';
import { withoutKnownSecrets, withoutSecretsIn } from '../../src/base/secrets.ts';
import { withoutVendorTokens } from '../../src/base/vendor-tokens.ts';
import { readLabRecordings } from '../support/recordings.ts';

describe('A secret without a name', () => {
	it('is found in no text of the cases, fixtures and recordings', () => {
		const lines = new Set<string>();
		const addLines = (text: string) => {
			for (const line of text.replace(/-----BEGIN[^]*?-----END/g, '').split('\n')) lines.add(line);
		};
		const files = globSync('test/{cases,fixtures,recordings}/**/*').filter(path => statSync(path).isFile());
		const recordings = [...readLabRecordings().values()];
		for (const path of files.filter(each => !/\.br$|recordings.lab/.test(each))) {
			const bytes = path.endsWith('.gz') ? gunzipSync(readFileSync(path)) : readFileSync(path);
			if (path.endsWith('.json.gz')) recordings.push(bytes.toString());
			else if (!bytes.includes(0)) addLines(bytes.toString());
		}
		for (const recording of recordings) {
			// The certificate of a CA is public.
			const texts = recording.replace(/"der":"[^"]*"/g, '');
			for (const text of new Set(texts.match(/"(?:[^"\\]|\\.)*"/g))) addLines(JSON.parse(text));
		}
		assert.ok(lines.size > 50_000);
		const changed = [...lines].filter(
			line =>
				withoutVendorTokens(line, '') !== line ||
				(withoutRandomWords(line, '') !== line && withoutSecretsIn(line) !== withoutKnownSecrets(line)),
		);
		assert.deepEqual(changed, []);
	});
});
