import assert from 'node:assert/strict';
import { formatBytes } from '../../../src/base/bytes.ts';
import { endpointProblem, normalizeEndpoint } from '../../../src/etcd/connection/connection.ts';
import { parseConnections } from '../../../src/etcd/connection/connection-format.ts';
import { formatDuration, parseDuration } from '../../../src/base/duration.ts';
import { setTranslations, t } from '../../../src/base/localize.ts';

describe('t', () => {
	after(() => setTranslations({}));

	it('fills placeholders, and keeps those without an argument', () => {
		assert.equal(t('{0} of {1}, {2}', 1, 'two'), '1 of two, {2}');
	});

	it('uses the selected language, and English for missing translations', () => {
		setTranslations({ 'Hello {0}': '你好 {0}' });
		assert.equal(t('Hello {0}', 'x'), '你好 x');
		assert.equal(t('Bye'), 'Bye');
	});
});

describe('durations and sizes', () => {
	it('parses user input', () => {
		assert.deepEqual(
			['5s', '500ms', '1m30s', '0', '1.5', '2h'].map(parseDuration),
			[5000, 500, 90_000, 0, 1500, 7_200_000],
		);
	});

	it('rejects invalid input', () => {
		assert.deepEqual(['', 'soon', '5 s', '-1s', '5d', 's'].map(parseDuration), Array(6).fill(undefined));
	});

	it('formats them for display', () => {
		assert.deepEqual([12.34, 1500, 90_000, 3 * 86_400_000].map(formatDuration), ['12.3 ms', '1.5 s', '1.5 min', '3 d']);
		assert.deepEqual([0, 1023, 1536, 2 ** 31, 8 * 2 ** 30].map(formatBytes), [
			'0 B',
			'1023 B',
			'1.5 KiB',
			'2 GiB',
			'8 GiB',
		]);
	});
});

describe('connections', () => {
	it('complete an endpoint with scheme and port', () => {
		assert.equal(normalizeEndpoint('10.0.0.1', true), 'https://10.0.0.1:2379');
		assert.equal(normalizeEndpoint(' http://etcd:4001/ ', true), 'http://etcd:4001');
		assert.equal(normalizeEndpoint('HTTPS://etcd:4001', false), 'https://etcd:4001');
		assert.equal(normalizeEndpoint('[::1]:2379', false), 'http://[::1]:2379');
	});

	it('reject invalid endpoints and passwords in them', () => {
		assert.equal(endpointProblem('10.0.0.1:2379'), undefined);
		assert.match(endpointProblem('https://u:p@h:1') ?? '', /own fields/);
		assert.match(endpointProblem('https://h:1/v3') ?? '', /An endpoint must not contain a path/);
		assert.match(endpointProblem('http://h:1?x=1') ?? '', /An endpoint must not contain a path/);
		assert.match(endpointProblem('http://h:1#x') ?? '', /An endpoint must not contain a path/);
		assert.match(endpointProblem('ftp://h') ?? '', /is not a valid endpoint\. Use a/);
		assert.match(endpointProblem('https://') ?? '', /is not a valid endpoint\. Use a/);
	});

	it('reject a file that contains a secret, and name the entry', () => {
		assert.throws(
			() => parseConnections([{ name: 'a', endpoints: ['h'], password: 'x' }], 'f'),
			/f, connection 1: "password"/,
		);
		assert.throws(() => parseConnections({}, 'f'), /f: connections.*a list/);
		assert.throws(() => parseConnections([{ endpoints: ['h'] }], 'f'), /a connection must have a name and/);
	});

	it('keep only known fields', () => {
		assert.deepEqual(parseConnections([{ name: 'a', endpoints: ['h'], caFile: 'c', discover: false, other: 1 }], 'f'), [
			{ name: 'a', endpoints: ['h'], caFile: 'c', discover: false },
		]);
	});
});

describe('Plurals', () => {
	const ready = '{0} of {1} {1|pod|pods} {0|is|are} ready';
	afterEach(() => setTranslations({}));

	it('follow the number that each form names', () => {
		assert.deepEqual(
			[t(ready, 0, 1), t(ready, 1, 3), t(ready, '1,001', '1,001')],
			['0 of 1 pod are ready', '1 of 3 pods is ready', '1,001 of 1,001 pods are ready'],
		);
	});

	it('are left out by a translation, and never read from a value', () => {
		assert.equal(t('{0} {1}', '{1|a|b}', 1), '{1|a|b} 1');
		setTranslations({ [ready]: '{1} 个 Pod 中有 {0} 个就绪' });
		assert.equal(t(ready, 1, 3), '3 个 Pod 中有 1 个就绪');
	});
});
