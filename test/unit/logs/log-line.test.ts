import assert from 'node:assert/strict';
import { parseLogLine } from '../../../src/logs/log-line.ts';
import { recognizeLogLine } from '../../../src/logs/rules/lookup.ts';

const json =
	'{"level":"warn","ts":"2026-08-20T12:00:00.500000Z","caller":"wal/wal.go:846","msg":"slow fdatasync","took":"1.2s"}';
const time = Date.parse('2026-08-20T12:00:00.500Z');

describe('a line of a log', () => {
	it('is the same with any prefix', () => {
		const wrapped = [
			json,
			`2026-08-20T12:00:00.600000000Z stderr F ${json}`,
			JSON.stringify({ log: `${json}\n`, stream: 'stderr', time: '2026-08-20T12:00:00.6Z' }),
			JSON.stringify({ MESSAGE: json, __REALTIME_TIMESTAMP: '1' }),
			`Aug 20 12:00:00 cp-1 etcd[123]: ${json}`,
		];
		for (const text of wrapped) {
			const line = parseLogLine(text);
			assert.deepEqual(
				[line?.level, line?.time, line?.msg, line?.fields['took']],
				['warn', time, 'slow fdatasync', '1.2s'],
			);
		}
	});

	it('is parsed in console format', () => {
		const line = parseLogLine('2026-08-20T12:00:00.500Z\twarn\traft\trafthttp/peer.go:1\tlost it\t{"took": "5ms"}');
		assert.deepEqual([line?.level, line?.time, line?.msg, line?.fields], ['warn', time, 'lost it', { took: '5ms' }]);
		const offset = parseLogLine('2026-08-20T14:00:00.500+0200\tinfo\tembed/etcd.go:2\tready');
		assert.deepEqual([offset?.time, offset?.msg, offset?.fields], [time, 'ready', {}]);
	});

	it('in console format has a time even with a journal prefix', () => {
		const line = parseLogLine(
			'Aug 20 12:00:00 cp-1 etcd[9]: 2026-08-20T12:00:00.500Z\twarn\ta.go:1\tslow\t{"took":"5ms"}',
		);
		assert.deepEqual([line?.level, line?.time, line?.msg, line?.fields], ['warn', time, 'slow', { took: '5ms' }]);
	});

	it('of another component is an error only if it is about etcd', () => {
		const text = 'E0820 12:00:00.500000       1 status.go:71] "Unhandled" err="etcdserver: request timed out"';
		const line = parseLogLine(text);
		assert.deepEqual([line?.level, line?.time], ['error', undefined]);
		assert.equal(recognizeLogLine(line?.msg ?? '', String(line?.fields['error']))?.topic, 'no-leader');
		assert.equal(parseLogLine(`2026-08-20T12:00:00.5Z stderr F ${text}`)?.time, time);
		assert.equal(parseLogLine('E0820 12:00:00.500000       1 server.go:1] "Pod failed" pod="x"')?.level, 'warn');
	});

	it('is fatal if the component exits with it', () => {
		for (const [text, msg, error] of [
			[
				'E0820 12:00:00.500000    1 run.go:72] "command failed" err="unknown flag: --x \\"y\\""',
				'command failed',
				'unknown flag: --x "y"',
			],
			['Error: unknown flag: --cloud-provider', 'unknown flag: --cloud-provider', undefined],
			[
				'Aug 20 12:00:00 cp-1 k3s[1]: time="2026-08-20T12:00:00Z" level=fatal msg="Failed to save: \\"x\\""',
				'Failed to save: "x"',
				undefined,
			],
		] as const) {
			const line = parseLogLine(text);
			assert.deepEqual([line?.level, line?.msg, line?.fields['error']], ['fatal', msg, error]);
		}
	});

	it('is parsed in the formats of etcd 3.4', () => {
		const old = parseLogLine('2026-08-20 12:00:00.500000 W | rafthttp: lost the TCP streaming connection with peer ab');
		assert.deepEqual(
			[old?.level, old?.time, old?.msg],
			['warn', time, 'lost the TCP streaming connection with peer ab'],
		);
		const raft = parseLogLine('raft2026/08/20 12:00:00 INFO: ab became leader at term 2');
		assert.deepEqual([raft?.level, raft?.time, raft?.msg], ['info', time - 500, 'ab became leader at term 2']);
	});

	it('supports seconds since 1970, and the output of a crashed process', () => {
		assert.equal(parseLogLine('{"level":"info","ts":1.5,"msg":"x"}')?.time, 1500);
		assert.equal(parseLogLine('panic: removed all voters')?.level, 'panic');
	});

	it('is recognized by its beginning if it is truncated', () => {
		const line = parseLogLine(json.slice(0, -10));
		assert.deepEqual([line?.level, line?.time, line?.msg], ['warn', time, 'slow fdatasync']);
	});

	it('is undefined for other text', () => {
		for (const text of [
			'',
			'hello',
			'{"a":1}',
			'{"level":"nice","msg":"x"}',
			'\tat foo.go:12',
			'{"log":"{\\"log\\":\\"\\"}"}',
		]) {
			assert.equal(parseLogLine(text), undefined, text);
		}
	});
});
