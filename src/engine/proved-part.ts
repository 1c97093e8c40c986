import { t } from '../base/localize.ts';
import type { Check } from './check.ts';
import { explain, type ExplainedCause } from './explain.ts';
import { findingsOf, type CheckVerdict, type Report } from './report.ts';
import type { CheckId } from '../model/check-ids.ts';
import type { FactName } from '../model/facts.ts';
import { findingKey } from '../model/finding.ts';
import { quorumOf } from '../model/members.ts';

/** Until the second sample, these have only sums since the start of a process. */
const sampled: readonly FactName[] = ['metrics', 'pauses', 'apiServerMetrics', 'apiServerMetricsLater'];

/** An election gives these findings for a moment. */
const ofElections: readonly CheckId[] = ['etcd/no-leader', 'etcd/leader-disagreement', 'etcd/term-growing'];

/** Of a report that was made before the second sample, the part that is already proved; undefined without a cause. */
export function provedPart(report: Report, checks: readonly Check[]): Report | undefined {
	const waiting = new Set(checks.filter(({ needs }) => needs.some(name => sampled.includes(name))).map(({ id }) => id));
	const isElecting = mayBeElecting(report);
	const isProved = ({ impact, isFallback, alternatives, findings }: ExplainedCause): boolean =>
		impact !== 'load' &&
		alternatives.length === 0 &&
		!(isFallback && isElecting) &&
		findings.some(({ check }) => !waiting.has(check) && !ofElections.includes(check));
	const proved = explain(report).causes.filter(isProved);
	if (proved.length === 0 || report.crashed) {
		return undefined;
	}
	const keys = new Set(proved.flatMap(({ findings }) => findings.map(findingKey)));
	const verdicts = report.verdicts.flatMap(({ check, verdict }): CheckVerdict[] => {
		const findings = verdict.kind === 'failed' ? verdict.findings.filter(each => keys.has(findingKey(each))) : [];
		return findings.length > 0 ? [{ check, verdict: { kind: 'failed', findings } }] : [];
	});
	const causes = (report.causes ?? []).filter(found =>
		proved.some(({ cause, explains }) => cause === found.cause && explains.join() === found.explains.join()),
	);
	const note = t('Sampling goes on. The complete report can have more causes.');
	return { ...report, verdicts, causes, notes: [...report.notes, note] };
}

/** Enough voters respond to elect a leader, and they do not agree on one yet. */
function mayBeElecting(report: Report): boolean {
	const { members, state } = report;
	const responding = members.filter(({ reachable, role }) => reachable && role !== 'learner').length;
	const hasMajority = responding + (state?.notQueried ?? 0) >= quorumOf(state?.members ?? 0);
	const isUnsettled = state?.reads !== 'work' || findingsOf(report).some(({ check }) => ofElections.includes(check));
	return state !== undefined && hasMajority && isUnsettled;
}
