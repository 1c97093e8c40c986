import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { explainCopied } from '../../../../src/app/explain-text.ts';
import { LogBuffer } from '../../../../src/app/objects/log-buffer.ts';
import { createLineFormatter } from '../../../../src/app/objects/log-text.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { findingsOf } from '../../../../src/engine/report.ts';
import { logMarks } from '../../../../src/logs/log-marks.ts';

const format = (...lines) => lines.map(createLineFormatter());
const head = '{"level":"warn","ts":"2026-01-01T10:00:00.123456Z","caller":"etcdserver/util.go:170"';

describe('A line of a log', () => {
	it('of etcd is time, level, message and the other fields, whose numbers stay exact', () => {
		const line = `${head},"msg":"apply \\"a\\"\\ntook long","id":18446744073709551615}`;
		const shown =
			'2026-01-01T10:00:00.123Z\twarn\tapply "a" took long\t{"id":18446744073709551615,"caller":"etcdserver/util.go:170"}';
		const prefixes = ['', '2026-01-01T10:00:00.2Z stderr F ', '2026-01-01T10:00:00.200000+0000 cp-1 etcd[7]: '];
		assert.deepEqual(format(...prefixes.map(prefix => prefix + line)), [shown, shown, shown]);
		assert.deepEqual(format('{"level":"info","ts":1.5,"msg":"up"}'), ['1970-01-01T00:00:01.500Z\tinfo\tup']);
	});

	it('of any other form stays as it is', () => {
		const lines = ['\tat main.go:7', '{"msg":"a"}', `${head},"msg":"cut`, `${head},"msg":"\\x"}`];
		assert.deepEqual(format(...lines), lines);
	});

	it('has no secret and no control character, also if JSON escapes them', () => {
		const shown = format(
			`${head},"msg":"\\u001b[31mred\\u0007\\u2028 password\\u003dhunter2","token":"hunter2"}`,
			'\u001b[1mpassword\u001b[0m=hunter2\u0000',
			'-----BEGIN PRIVATE KEY-----',
			'hunter2',
			'-----END PRIVATE KEY-----',
		).join('');
		assert.doesNotMatch(shown, /hunter2|(?!\t)[\p{Cc}\u2028]/u);
		assert.match(shown, /\twarn\t ?red /);
	});

	it('gets the same markers as the JSON that real members wrote', () => {
		const strings = value => (typeof value === 'string' ? [value] : Object.values(value).flatMap(strings));
		const lines = strings(JSON.parse(readFileSync('test/fixtures/etcd-log-lines.json', 'utf8')));
		const records = lines.filter(line => line.startsWith('{"level"'));
		const shown = format(...records);
		assert.deepEqual(
			shown.filter(line => !/^\d{4}-\S+\t[a-z]+\t/.test(line)),
			[],
		);
		assert.ok(logMarks(records.join('\n')).length > 5);
		assert.deepEqual(logMarks(shown.join('\n')), logMarks(records.join('\n')));
	});
});

describe('A shown log', () => {
	it('keeps its end within limits, and says how many lines it has dropped', () => {
		for (const [count, length] of [
			[12_000, 1],
			[400, 9000],
		]) {
			const buffer = new LogBuffer();
			Array.from({ length: count }, (_, at) => buffer.add(`${'- '.repeat(length / 2)}${at}`));
			const lines = buffer.text().split('\n');
			assert.ok(lines.length <= 5002 && buffer.text().length < 1_010_000);
			assert.equal(lines[0], `[Quorum] ${count - lines.length + 2} earlier lines are no longer shown.`);
			assert.ok(lines.at(-2).endsWith(String(count - 1)));
		}
	});

	it('is explained without the notes of Quorum', async () => {
		const error = 'dial tcp 10.0.0.1:6443: connect: connection refused';
		const explain = async add => {
			const buffer = new LogBuffer();
			buffer.add(`${head},"msg":"hello"}`);
			add(buffer);
			return findingsOf(await explainCopied(buffer.text(), 'a.log', { settings: defaultSettings, now: 0 })).length;
		};
		assert.ok((await explain(buffer => buffer.add(error))) > 0);
		assert.equal(await explain(buffer => buffer.setStatus(error)), 0);
	});
});
