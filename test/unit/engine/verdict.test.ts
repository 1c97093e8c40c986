import assert from 'node:assert/strict';
import type { Report } from '../../../src/engine/report.ts';
import { decideVerdict } from '../../../src/engine/verdict.ts';
import { impacts, type FoundCause } from '../../../src/model/cause.ts';
import { findingKey, type Finding } from '../../../src/model/finding.ts';
import { toText } from '../../../src/report/text.ts';

const sound = { reads: 'work', writes: 'work', windowMs: 0, members: 3, healthy: 3, tolerates: 1 } as const;
const degraded = { ...sound, healthy: 2, tolerates: 0 };
const about = { check: 'etcd/a', title: 'A', message: 'A.', remedy: 'Act.', subject: { kind: 'cluster' } } as const;

function reportWith(cause: Partial<FoundCause> | undefined, more: Partial<Report>, own: Partial<Finding> = {}): Report {
	const finding: Finding = { ...about, severity: 'warning', ...own };
	const words = { cause: 'etcd/b', title: 'B', because: 'b', evidence: [], action: 'Act.', isFallback: false };
	return {
		takenAt: 1,
		cluster: { id: '', name: '' },
		members: [],
		notes: [],
		verdicts: [{ check: finding.check, verdict: { kind: 'failed', findings: [finding] } }],
		causes: cause ? [{ ...words, impact: 'load', explains: [findingKey(finding)], ...cause }] : [],
		...more,
	};
}

describe('The verdict of a run', () => {
	it('has exit code 1 exactly if a cause of warnings says "act now", for every source', () => {
		const codes = new Set<number>();
		for (const source of ['live', 'saved', 'files'] as const) {
			for (const impact of impacts) {
				for (const more of [{}, { state: sound }, { state: degraded }]) {
					const report = reportWith({ impact }, more);
					const { exitCode } = decideVerdict(report, { source });
					assert.equal(exitCode, Number(toText(report).includes('(act now')), `${source} ${impact}`);
					assert.equal(decideVerdict(report, { source, failOn: 'never' }).exitCode, 0);
					codes.add(exitCode);
				}
			}
		}
		assert.equal(codes.size, 2);
	});

	it('is not urgent if the action only waits', () => {
		const report = reportWith({ impact: 'redundancy', steps: [{ kind: 'wait', text: 'Wait.' }] }, { state: degraded });
		assert.match(toText(report), /^1\. B \(nothing to do now\)$/m);
		assert.equal(decideVerdict(report).exitCode, 0);
	});

	it('is urgent with a condition for clients that Quorum cannot see', () => {
		const report = reportWith({ urgentIf: 'you use Patroni' }, { state: sound });
		assert.match(toText(report), /^1\. B \(act now if you use Patroni\)$/m);
		assert.equal(decideVerdict(report).exitCode, 1);
	});

	it('keeps the exit code and the level of an improvement that is an error', () => {
		const report = reportWith(undefined, { state: sound }, { severity: 'error', isHygiene: true });
		const { exitCode, level, firstLine } = decideVerdict(report);
		assert.deepEqual([exitCode, level, firstLine.status, firstLine.problem], [1, 'warning', 'works', undefined]);
	});

	it('has exit code 2 if the run proves too little, unless it has found an error', () => {
		for (const gap of [{ isUnexplained: true }, { uncheckedFiles: ['Too large.'] }] as const) {
			assert.equal(decideVerdict(reportWith(undefined, gap), { source: 'files' }).exitCode, 2);
			assert.equal(decideVerdict(reportWith(undefined, gap, { severity: 'error' }), { source: 'files' }).exitCode, 1);
		}
		assert.equal(decideVerdict(reportWith(undefined, {}), { isUnreached: true, failOn: 'never' }).exitCode, 2);
	});
});
