import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { hasTypedSecret, ValueMask } from '../../../src/keys/value-mask.ts';
import { decodeValue } from '../../../src/storage/format/decoded-value.ts';

const key = Buffer.from('/app/config');

/** What the editor shows, and what is stored after `from` is replaced there. */
function edit(stored: string, from: string, to: string): { shown: string; result: string } {
	const mask = new ValueMask(key);
	const shown = mask.show(stored);
	assert.ok(shown.includes(from), shown);
	return { shown, result: mask.restore(shown.replace(from, to), stored) };
}

const pem = '-----BEGIN PRIVATE KEY-----\ncanary\n-----END PRIVATE KEY-----';

describe('A value in an editor', () => {
	for (const stored of [
		'{"host":"db1","password":"canary"}',
		'\ufeff{ "9": 1.0,\r\n  "host": "db1", "1": [{"name": "DB_PASSWORD", "value": "can\\u0061ry canary"}] }',
		'{"host":"db1","credentials":{"a":["canary"]},"token":12345,"user":"x"}',
		'{"url":"postgres://app:canary@db1/shop"}',
		'{"apiVersion":"v1","kind":"Secret","metadata":{"name":"db1"},"data":{"a":"canary"}}',
		'postgres://app:canary@db1/shop',
		'host: db1\npassword: canary\ntoken: canary-2\n',
		`host: db1\n${pem}\n${pem.replace('canary', 'canary-2')}\n`,
	]) {
		it(`hides what Show Key hides, and keeps it through an edit: ${JSON.stringify(stored).slice(0, 60)}`, () => {
			assert.doesNotMatch(decodeValue(key, Buffer.from(stored)).text, /canary|12345/);
			const { shown, result } = edit(stored, 'db1', 'db2');
			assert.doesNotMatch(shown, /canary|12345/);
			assert.equal(result, stored.replace('db1', 'db2'));
		});
	}

	it('gets a new secret in place of a placeholder', () => {
		const { result } = edit('password: one\ntoken: two\n', '(removed 1)', 'new');
		assert.equal(result, 'password: new\ntoken: two\n');
	});

	it('does not give a placeholder to another secret when the stored value changes', () => {
		const mask = new ValueMask(key);
		const mine = mask.show('password: one\ntoken: two\n');
		assert.equal(mask.show('token: two\npassword: three\n'), 'token: (removed 2)\npassword: (removed 3)\n');
		assert.equal(mask.restore(mine, 'token: two\npassword: three\n'), 'password: one\ntoken: two\n');
	});

	it('keeps its byte order mark and the end of each line', () => {
		const stored = '\ufeffa\r\nb\nc\rd\r\ne';
		assert.deepEqual(edit(stored, 'b', 'B'), { shown: 'a\r\nb\r\nc\r\nd\r\ne', result: '\ufeffa\r\nB\nc\rd\r\ne' });
		assert.equal(edit(stored, 'a\r\n', '').result, '\ufeffb\nc\rd\r\ne');
		assert.equal(edit(stored, 'e', 'e\r\nf').result, `${stored}\r\nf`);
	});

	it('is stored unchanged without an edit', async () => {
		const parts = [
			'a',
			' ',
			'\n',
			'\r',
			'\r\n',
			'\ufeff',
			'password: x',
			'(removed 1)',
			'"',
			pem,
			'https://a:b@c/?key=d',
		];
		const text = fc.array(fc.constantFrom(...parts)).map(each => each.join(''));
		const json = fc
			.dictionary(fc.constantFrom('password', 'name', 'value', '1', 'a'), fc.oneof(text, fc.jsonValue()))
			.map(each => JSON.stringify(each));
		const property = fc.property(fc.oneof(text, json), stored => {
			const mask = new ValueMask(key);
			assert.equal(mask.restore(mask.show(stored), stored), stored);
		});
		await fc.assert(property, { seed: 1, numRuns: 1000 });
	});
});

describe('The text of an editor', () => {
	for (const stored of ['host: db\npassword: hunter2\n', '{"host": "db", "password": "hunter2"}']) {
		it(`has a typed secret only when one replaces the placeholder: ${JSON.stringify(stored)}`, () => {
			const shown = new ValueMask(key).show(stored);
			assert.equal(hasTypedSecret(key, shown), false);
			assert.equal(hasTypedSecret(key, shown.replace('(removed 1)', 'Tr0ub4dor')), true);
		});
	}
});
