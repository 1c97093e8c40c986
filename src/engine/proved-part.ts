import { t } from '../base/localize.ts';
import type { Cause } from './cause.ts';
import type { Check } from './check.ts';
import { explain, type ExplainedCause } from './explain.ts';
import { findingsOf, type CheckVerdict, type Report } from './report.ts';
import type { CheckId } from '../model/check-ids.ts';
import type { FactName } from '../model/facts.ts';
import { findingKey } from '../model/finding.ts';
import { quorumOf } from '../model/members.ts';

/** Until the second sample, these have only sums since the start of a process. */
const sampled: readonly FactName[] = ['metrics', 'pauses', 'presence', 'apiServerMetrics', 'apiServerMetricsLater'];

/** An election gives these findings for a moment. */
const ofElections: readonly CheckId[] = ['etcd/no-leader', 'etcd/leader-disagreement', 'etcd/term-growing'];

function waits({ needs }: Check | Cause): boolean {
	return needs.some(name => sampled.includes(name));
}

function listWaiting(checks: readonly Check[]): Set<string> {
	return new Set(checks.filter(waits).map(({ id }) => id));
}

/** The report of a healthy etcd before the second sample, without the checks that wait for it. Undefined if anything fails. */
export function preliminaryReport(report: Report, checks: readonly Check[]): Report | undefined {
	const { state, causes = [] } = report;
	const isHealthy = state?.reads === 'work' && state.healthy + (state.notQueried ?? 0) === state.members;
	if (!isHealthy || causes.length > 0 || report.crashed || mayBeElecting(report)) {
		return undefined;
	}
	const waiting = listWaiting(checks);
	// Its finding is not proved yet, but a report without it would say that all is well.
	if (findingsOf(report).some(({ check, severity }) => waiting.has(check) && severity !== 'info')) {
		return undefined;
	}
	const verdicts = report.verdicts.filter(({ check }) => !waiting.has(check));
	const left = report.verdicts.length - verdicts.length;
	const note = t(
		'Preliminary: {0} more {0|check is|checks are} still sampling, such as those of latency and load.',
		left,
	);
	return { ...report, verdicts, notes: [note, ...report.notes] };
}

/**
 * Of a report that was made before the second sample, the part that is already proved; undefined without a cause. Those of
 * `rules` that need a second sample are not proved, even if their findings are.
 */
export function provedPart(report: Report, checks: readonly Check[], rules: readonly Cause[] = []): Report | undefined {
	const waiting = listWaiting(checks);
	const open = new Set(rules.filter(waits).flatMap(rule => [rule, ...(rule.variants?.() ?? [])].map(({ id }) => id)));
	const isElecting = mayBeElecting(report);
	const isProved = ({ cause, impact, isFallback, findings }: ExplainedCause): boolean =>
		!open.has(cause) &&
		impact !== 'load' &&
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
	const note = t('Sampling continues. The complete report can have more causes.');
	const { anomalies: _anomalies, ...certain } = report;
	return { ...certain, verdicts, causes, notes: [...report.notes, note] };
}

/** The complete report, with a note for each cause of the early one that it no longer has. */
export function noteWithdrawn(report: Report, early: Report): Report {
	const { causes } = explain(report);
	const withdrawn = explain(early).causes.filter(
		({ cause, explains }) =>
			!causes.some(each => each.cause === cause && each.explains.some(key => explains.includes(key))),
	);
	const notes = withdrawn.map(({ because }) =>
		t('The early report said that {0}. This report replaces it: do not follow the early steps.', because),
	);
	return { ...report, notes: [...notes, ...report.notes] };
}

/** Enough voters respond to elect a leader, and they do not agree on one yet. */
function mayBeElecting(report: Report): boolean {
	const { members, state } = report;
	const responding = members.filter(({ reachable, role }) => reachable && role !== 'learner').length;
	const hasMajority = responding + (state?.notQueried ?? 0) >= quorumOf(state?.members ?? 0);
	const isUnsettled = state?.reads !== 'work' || findingsOf(report).some(({ check }) => ofElections.includes(check));
	return state !== undefined && hasMajority && isUnsettled;
}
