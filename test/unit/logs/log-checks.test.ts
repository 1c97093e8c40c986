import assert from 'node:assert/strict';
import { checkIds } from '../../../scripts/check-files.ts';
import { newLogTally } from '../../../src/logs/log-of.ts';
import { logChecks } from '../../../src/logs/checks/index.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { diagnose, findingsOf } from '../../../src/engine/diagnose.ts';
import type { LogDigest } from '../../../src/model/log-facts.ts';
import recorded from '../../fixtures/etcd-log-lines.json' with { type: 'json' };
import { now } from '../../support/facts.ts';
import { describeRemedy } from '../../../src/engine/remedy.ts';

const line = (msg: string, more: object = {}, level = 'warn') =>
	JSON.stringify({ level, ts: '2026-08-20T12:00:00Z', msg, ...more });

function digestOf(document: string, ...lines: readonly string[]): LogDigest {
	const tally = newLogTally();
	lines.forEach(each => tally.add(each));
	return tally.digest(document);
}

const judge = (...logs: readonly LogDigest[]) =>
	diagnose(logChecks, { facts: { now, logs }, gaps: {} }, defaultSettings, { name: '', takenAt: now });
const verdictOf = (id: string, ...logs: readonly LogDigest[]) =>
	judge(...logs).verdicts.find(({ check }) => check === id)?.verdict;

const sound = digestOf('sound.log', line('ready to serve client requests', {}, 'info'));

describe('log checks', () => {
	it('are registered, and have a title and a remedy', () => {
		assert.deepEqual(logChecks.map(({ id }) => id).sort(), checkIds('log'));
		for (const { id, title, remedy } of logChecks) {
			assert.match(title, /^\S.*[^.\s]$/, id);
			assert.match(describeRemedy({ remedy }), /^\S.*\.$/, id);
		}
	});

	it('pass for a normal log', () => {
		assert.deepEqual(findingsOf(judge(sound)), []);
	});

	// Written by real members that were paused, killed, filled, misconfigured and damaged. Results are model-labelled.
	for (const [result, lines] of Object.entries(recorded)) {
		it(`judge recorded lines as ${result}`, () => {
			for (const { etcd, line: text } of lines) {
				// Some lines count only if they are repeated.
				const log = digestOf('etcd.log', ...Array<string>(5).fill(text));
				const found = findingsOf(judge(log)).map(({ check, severity }) => `${check} ${severity}`);
				assert.deepEqual(found, result === 'normal' ? [] : [result], `etcd ${etcd}: ${text}`);
				assert.equal(log.groups.length, 1, `not recognized: ${text}`);
			}
		});
	}

	it('accept that a peer of etcd 3.4 does not know a member for a moment after a restart', () => {
		const lines = recorded['log/clusters-mixed warning'].map(each => each.line);
		const routine = Array<string>(10).fill(line('ready to serve client requests', {}, 'info'));
		assert.deepEqual(findingsOf(judge(digestOf('etcd.log', ...lines, ...routine))), []);
	});

	it('report count, time, duration, and subject', () => {
		const lines = ['a', 'a', 'b'].map(to =>
			line('leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk', {
				to,
				'exceeded-duration': '2s',
			}),
		);
		const [finding] = findingsOf(judge(digestOf('x.log', ...lines)));
		assert.match(
			finding?.message ?? '',
			/x\.log: “leader failed.*3 times, first.*line 1, at 2026-08-20T12:00:00\.000Z\. The longest duration is 2 s\. Values of "to": a.*b/,
		);
	});

	it('ignore one election and report many', () => {
		const elections = (count: number) =>
			digestOf('x', ...Array.from({ length: count }, () => line('ab became leader at term 3')));
		assert.deepEqual(findingsOf(judge(elections(1))), []);
		assert.equal(findingsOf(judge(elections(5)))[0]?.severity, 'warning');
	});

	it('are unknown for other logs', () => {
		const { verdicts } = judge(digestOf('x', 'hello', 'world'));
		assert.ok(verdicts.every(({ verdict }) => verdict.kind === 'unknown' || verdict.kind === 'notApplicable'));
		assert.equal(verdictOf('log/slow-disk', digestOf('empty'))?.kind, 'unknown');
	});

	it('report a crash as an error unless a successful start follows', () => {
		const crash = line('never seen', { error: 'why' }, 'panic');
		const ready = line('ready to serve client requests', {}, 'info');
		const severityOf = (...lines: readonly string[]) => findingsOf(judge(digestOf('x', ...lines)))[0]?.severity;
		assert.equal(severityOf(ready, crash), 'error');
		assert.equal(severityOf(crash, ready), 'info');
		const known = line('failed to recover v3 backend from snapshot', {}, 'panic');
		assert.equal(severityOf(known), 'error');
		assert.equal(severityOf(known, ready), 'info');
	});

	it('ignore waiting during a successful start', () => {
		const starting = line('starting an etcd server', {}, 'info');
		const waiting = line('prober detected unhealthy status', { error: 'connection refused' });
		const ready = line('ready to serve client requests', {}, 'info');
		assert.deepEqual(findingsOf(judge(digestOf('x', starting, waiting, ready))), []);
		assert.equal(findingsOf(judge(digestOf('x', starting, waiting, starting, waiting))).length, 1);
		assert.equal(findingsOf(judge(digestOf('x', starting, ready, waiting))).length, 1);
	});

	it('report the certificate from any matching line', () => {
		const error =
			'tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time 2026-03-02T10:00:00Z is after 2026-03-01T10:00:00Z';
		const [finding] = findingsOf(judge(digestOf('x', line('prober detected unhealthy status', { error }))));
		assert.match(finding?.remedy ?? '', /^Renew the certificate/);
	});

	it('report retried errors that persist or are in an excerpt, but not those of a start', () => {
		const klog = (level: string, text: string) => `${level}0112 08:00:00.000001    9 a.go:1] ${text}`;
		const errors = (length: number) => Array.from({ length }, (_, at) => klog('E', `attempt ${at} failed`));
		const quiet = Array.from({ length: 20 }, () => klog('I', 'synced'));
		const started = klog('I', '"Started kubelet"');
		const severities = (...lines: readonly string[]) =>
			findingsOf(judge(digestOf('x', ...lines))).map(({ severity }) => severity);
		assert.deepEqual(severities(...errors(2)), ['info']);
		assert.deepEqual(severities(started, ...quiet, ...errors(12)), ['warning']);
		assert.deepEqual(severities(started, ...errors(12), ...quiet), []);
		assert.deepEqual(severities(...errors(12), started, ...errors(2)), []);
	});

	it('do not claim a retry that the text does not show', () => {
		const log = digestOf('kubelet.log', 'E0112 08:00:00.000001    9 kubelet.go:1] "Odd thing" err="never seen"');
		const [finding] = findingsOf(judge(log));
		assert.equal(finding?.check, 'log/retried-errors');
		const title = logChecks.find(({ id }) => id === finding.check)?.title;
		assert.doesNotMatch(`${title} ${finding.message} ${finding.remedy}`, /retr|again/i);
	});

	it('count errors that differ only in times, ports and IDs as one, and keep the numbers that do not change', () => {
		const lines = Array.from({ length: 300 }, (_, at) =>
			line(`Sending HTTP/1.1 500 response to 10.0.0.1:${40000 + at}: a${at}0c0ffee at 08:00:${at % 60}`, {}, 'error'),
		);
		assert.deepEqual(
			findingsOf(judge(digestOf('x', ...lines))).map(({ message }) => /“(.*)” (\d+) times/.exec(message)?.slice(1)),
			[['Sending HTTP/1.1 500 response to …: … at …', '300']],
		);
	});

	it('never quote a text without words', () => {
		const klog = (text: string) => `E0112 08:00:00.000001    9 a.go:1] ${text}`;
		const messagesOf = (...lines: readonly string[]) =>
			findingsOf(judge(digestOf('x', ...lines))).map(each => each.message);
		const many = Array.from({ length: 260 }, (_, at) => klog(`type_${at} failed`));
		assert.match(
			messagesOf(...many)[0] ?? '',
			/^x has too many types of errors to list\. Not listed: 60, first on line 201/,
		);
		assert.match(messagesOf(klog('10.0.0.1:1'), klog('10.0.0.1:2')).join(), /“10\.0\.0\.1:2” 2 times/);
		assert.match(messagesOf(klog('"" err="never seen"')).join(), /“never seen” once/);
	});

	it('report unknown errors', () => {
		const verdict = verdictOf('log/other-errors', digestOf('x', line('never seen', { error: 'why' }, 'error')));
		assert.match(
			verdict?.kind === 'failed' ? (verdict.findings[0]?.message ?? '') : '',
			/never seen.*Values of "error": why/,
		);
	});

	it('compare the hashes that members logged at each compaction', () => {
		const log = (name: string, hash: number, revision = 10) =>
			digestOf(name, line('finished scheduled compaction', { 'compact-revision': revision, hash }, 'info'));
		const id = 'log/compaction-hashes-differ';
		assert.equal(verdictOf(id, log('a', 1), log('b', 1))?.kind, 'passed');
		assert.equal(verdictOf(id, log('a', 1), log('b', 2))?.kind, 'failed');
		assert.equal(verdictOf(id, log('a', 1), log('b', 2, 11))?.kind, 'unknown');
		assert.equal(verdictOf(id, log('a', 1))?.kind, 'notApplicable');
	});
});
