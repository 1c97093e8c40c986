import assert from 'node:assert/strict';
import { logChecks } from '../../../src/logs/checks/index.ts';
import { matchRule } from '../../../src/logs/reason.ts';
import { allRules, isCounting, nameOfRule, recognizeLogLine } from '../../../src/logs/rules/lookup.ts';

const logLines = allRules.filter(isCounting);

/** Original log messages of etcd 3.4 to 3.7 that match a pattern in the table. */
const logged: readonly (readonly [topic: string, msg: string])[] = [
	['leader-changes', '8e9e05c52164694d became leader at term 5'],
	['normal', '8e9e05c52164694d became pre-candidate at term 5'],
	['leader-changes', 'raft.node: 8e9e05c52164694d changed leader from 91bc3c398fb3c146 to fd422379fda50e48 at term 3'],
	['no-leader', 'raft.node: 8e9e05c52164694d lost leader 91bc3c398fb3c146 at term 3'],
	['no-leader', '8e9e05c52164694d is starting a new election at term 9'],
	['no-leader', '8e9e05c52164694d no leader at term 4; dropping proposal'],
	['raft-broken', 'tocommit(11) is out of range [lastIndex(5)]. Was the raft log corrupted, truncated, or lost?'],
	['slow-requests', 'trace[1234567] range'],
	[
		'slow-requests',
		'read-only range request "key:\\"a\\" " with result "range_response_count:0 size:5" took too long (112.4ms) to execute',
	],
	['slow-disk', 'failed to send out heartbeat on time (exceeded the 100ms timeout for 20ms, to 91bc3c398fb3c146)'],
	['network-overloaded', 'dropped internal Raft message since sending buffer is full (overloaded network)'],
	['network-overloaded', 'dropped Raft message since receiving buffer is full (overloaded network)'],
	['versions-incompatible', 'cluster version of remote member is not compatible; too high'],
	['start-refused', 'member 8e9e05c52164694d has already been bootstrapped'],
	['start-refused', '--election-timeout[100ms] should be at least as 5 times as --heartbeat-interval[100ms]'],
	['start-refused', 'listen tcp 127.0.0.1:2379: bind: address already in use'],
	[
		'reconfiguration-refused',
		'rejecting member remove; local member has not been connected to all peers, reconfigure breaks active quorum',
	],
	['snapshot-damaged', 'database file (/var/lib/etcd/member/snap/db) does not match with snapshot (index 12)'],
	['wal-damaged', 'walpb: crc mismatch: expected: 1 computed: 2'],
	[
		'exposed',
		'directory "/var/lib/etcd" exist, but the permission is "drwxr-xr-x". The recommended permission is "-rwx------"',
	],
	['flags-deprecated', '--experimental-initial-corrupt-check is deprecated, and will be decommissioned in v3.7.'],
];

describe('the table of log lines', () => {
	it('has a check for each topic and a line for each check', () => {
		const topics = new Set(logLines.map(({ topic }) => topic).filter(topic => topic !== 'normal'));
		const others = ['failure', 'other-errors', 'retried-errors', 'compaction-hashes-differ'];
		const ids = logChecks.map(({ id }) => id.replace('log/', '')).filter(id => !others.includes(id));
		assert.deepEqual([...topics].sort(), ids.sort());
	});

	it('counts the wordings of one message alike, under a name', () => {
		for (const [name, rules] of Map.groupBy(logLines, nameOfRule)) {
			const ways = rules.map(({ topic, severity, often, fields, inError, findingRemedy, pattern }) =>
				JSON.stringify([topic, severity, often, fields, inError, findingRemedy, typeof pattern]),
			);
			assert.equal(new Set(ways).size, 1, name);
			assert.doesNotMatch(name, /^\/.*\/i?$/);
		}
	});

	it('has each pattern once', () => {
		const patterns = logLines.map(({ pattern }) => String(pattern));
		assert.equal(new Set(patterns).size, patterns.length);
	});

	it('counts and explains a message with the same rule', () => {
		for (const [program, msg, topic, id] of [
			['etcd', 'failed to repair WAL', 'wal-damaged', 'etcd-data-damaged'],
			['etcd', 'member 8e9e05c5 has already been bootstrapped', 'start-refused', 'etcd-data-lost'],
			['kubectl', 'etcdserver: request timed out', 'no-leader', 'etcd-requests-fail'],
			['kubelet', 'PLEG is not healthy: pleg was last seen active 3m ago', 'runtime-unhealthy', 'kubelet-pleg'],
			['k3s', 'Node password rejected', 'api-server-unreachable', 'k3s-node-password'],
		] as const) {
			const rule = recognizeLogLine(msg);
			assert.deepEqual([rule?.topic, rule?.id], [topic, id]);
			assert.equal(matchRule(msg, { program })?.rule, rule);
		}
	});

	it('explains a message that another one quotes, but does not count it', () => {
		for (const [msg, id] of [
			['stopping: failed to repair WAL', 'etcd-data-damaged'],
			['hook failed: unknown flag: --nope', 'unknown-flag'],
		] as const) {
			assert.deepEqual([recognizeLogLine(msg), matchRule(msg, {})?.reason.id], [undefined, id]);
		}
	});

	it('applies a variant only to its message, and for its program', () => {
		const idOf = (msg: string, program: string) => matchRule(msg, { program })?.reason.id;
		assert.equal(idOf('failed to open database: checksum error', 'etcd'), 'etcd-data-damaged');
		assert.equal(idOf('failed to open database: timeout', 'etcd'), undefined);
		assert.equal(idOf('download: checksum error', 'etcd'), undefined);
		assert.equal(idOf('page 7 already freed', 'etcd'), 'etcd-data-damaged');
		assert.equal(idOf('page 7 already freed', 'containerd'), 'runtime-database-panic');
	});

	for (const [topic, msg] of logged) {
		it(`matches ${msg.slice(0, 60)}`, () => assert.equal(recognizeLogLine(msg)?.topic, topic));
	}

	it('matches server errors only in client logs', () => {
		assert.equal(recognizeLogLine('x', 'rpc error: desc = etcdserver: request timed out')?.topic, 'no-leader');
		assert.equal(recognizeLogLine('x', 'became leader at term 4'), undefined);
	});

	it('searches only the start of a long message or error', () => {
		const after = (length: number) => `${'a'.repeat(length)} no space left on device`;
		assert.equal(recognizeLogLine(after(1900))?.topic, 'disk-full');
		assert.equal(recognizeLogLine('x', after(1900))?.topic, 'disk-full');
		assert.equal(recognizeLogLine(after(2000), after(2000)), undefined);
	});
});
