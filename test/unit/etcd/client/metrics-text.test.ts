import assert from 'node:assert/strict';
import { parseMetrics } from '../../../../src/etcd/client/metrics-text.ts';

describe('parseMetrics', () => {
	const all = () => true;

	it('parses names, labels, and values, and skips comments', () => {
		const page = '# HELP a Some help.\n# TYPE a counter\na 1\nb{x="1",y="two"} 2.5e+3\n';
		assert.deepEqual(parseMetrics(page, all), [
			{ name: 'a', labels: {}, value: 1 },
			{ name: 'b', labels: { x: '1', y: 'two' }, value: 2500 },
		]);
	});

	it('parses labels with braces, quotes, and line breaks', () => {
		assert.deepEqual(parseMetrics('a{p="}\\"\\n\\\\"} 3', all)[0]?.labels, { p: '}"\n\\' });
	});

	it('returns only the requested metrics', () => {
		assert.deepEqual(
			parseMetrics('a 1\nb 2\n', name => name === 'b').map(sample => sample.name),
			['b'],
		);
	});

	it('skips invalid lines and values', () => {
		assert.deepEqual(
			parseMetrics('a\nb NaN\nc +Inf\n{x="1"} 2\n<html>\n\n', name => /^[a-c]$/.test(name)),
			[],
		);
	});

	it('skips metric families that were not requested', () => {
		const page = '# TYPE a counter\na 1\n# HELP b x\n# TYPE b counter\nb{l="1"} 2\nb{l="2"} 3\n# TYPE c gauge\nc 4\n';
		const names = (...wanted: string[]) => parseMetrics(page, name => wanted.includes(name)).map(each => each.value);
		assert.deepEqual([names('b'), names('a', 'c'), names('none')], [[2, 3], [1, 4], []]);
	});

	it('ignores timestamps', () => {
		assert.equal(parseMetrics('a 7 1700000000000', all)[0]?.value, 7);
	});
});
