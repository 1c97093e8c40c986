import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { replay } from '../../../src/app/runs/replay.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import type { Report } from '../../../src/engine/diagnose.ts';
import type { Verdict } from '../../../src/model/finding.ts';
import { ChangeLog } from '../../../src/report/change-log.ts';
import { toPrometheus } from '../../../src/report/prometheus.ts';

function reportOf(name: string): Report {
	const text = readFileSync(new URL(`../../recordings/${name}.json`, import.meta.url), 'utf8');
	return replay(text, { settings: defaultSettings, only: [] }).report;
}

const healthy = reportOf('healthy-3.6');
const oneDown = reportOf('one-member-down-3.6');

function withVerdict(report: Report, id: string, verdict: Verdict): Report {
	return { ...report, verdicts: report.verdicts.map(each => (each.check === id ? { check: id, verdict } : each)) };
}

describe('Changes between repeated diagnoses', () => {
	it('are new and resolved findings', () => {
		const log = new ChangeLog(healthy);
		assert.equal(log.next({ ...healthy, takenAt: healthy.takenAt + 1000 }), '');
		const down = log.next(oneDown);
		assert.match(
			down,
			/^\S+Z {2}m\d is not running\. The cluster is up, but one more failure loses quorum\.\n(.*\n)* {2}new: error .*\[etcd\/member-unreachable\]\n/,
		);
		assert.equal(log.next(oneDown), '');
		assert.match(log.next(healthy), /^ {2}resolved: error .*\[etcd\/member-unreachable\]$/m);
	});

	it('include a resolved finding only if its check ran again', () => {
		const id = 'etcd/member-unreachable';
		const log = new ChangeLog(oneDown);
		const unknown = withVerdict(oneDown, id, { kind: 'unknown', missing: [], reason: 'no answer' });
		assert.match(log.next(unknown), /^ {2}1 more check could not run\.$/m);
		assert.equal(log.next(unknown), '');
		assert.doesNotMatch(log.next(oneDown), /new:/);
		log.next(unknown);
		assert.match(log.next(withVerdict(oneDown, id, { kind: 'passed' })), /resolved: .*member-unreachable/);
	});
});

describe('The metrics of a report', () => {
	it('count findings and omit unknown results', () => {
		const text = toPrometheus({ report: { ...oneDown, cluster: { id: '1', name: 'a "b"\\\n' } } });
		assert.match(
			text,
			/^quorum_findings\{cluster="a \\"b\\"\\\\\\n",check="etcd\/member-unreachable",severity="error"\} 1$/m,
		);
		assert.match(text, /^quorum_failures_tolerated\{.*\} 0$/m);
		const lost = toPrometheus({
			report: { ...oneDown, state: { reads: 'unknown', writes: 'unknown', windowMs: 0, members: 3, healthy: 0 } },
		});
		assert.doesNotMatch(lost, /_working|_tolerated/);
		assert.match(text, /^quorum_reads_working\{.*\} 1$/m);
	});

	it('report success only if a check had a result', () => {
		const silent = {
			...oneDown,
			members: [],
			verdicts: oneDown.verdicts.filter(({ verdict }) => verdict.kind === 'unknown'),
		};
		assert.match(toPrometheus({ report: oneDown }), /^quorum_diagnosis_success\{.*\} 1$/m);
		assert.match(toPrometheus({ report: silent }), /^quorum_diagnosis_success\{.*\} 0$/m);
	});
});
