import { impacts, type ClusterState, type FoundCause, type KubernetesState } from '../model/cause.ts';
import { findingKey, severities, type Finding, type Severity } from '../model/finding.ts';
import { layerHeight } from '../model/layer.ts';
import type { UnreadSource } from './report-shape.ts';
import { byWeight, findingsOf, hasUnreadFiles, type Report } from './report.ts';
import type { ActionStep } from '../model/action.ts';
import { actionText } from './action-text.ts';
import { isOfApplications } from './applications.ts';
import { orderActions } from './order-actions.ts';

/** The result of a run in reading order, as all formats and views show it. */
export interface Explained {
	readonly state?: ClusterState;
	readonly kubernetes?: KubernetesState;
	/** In the order in which to act: most urgent first, but a voter is brought back before another one is interrupted. */
	readonly causes: readonly ExplainedCause[];
	/** Findings that no cause explains, worst first. */
	readonly risks: readonly ProblemGroup[];
	/** Possible improvements, which break nothing now. */
	readonly hygiene: readonly ProblemGroup[];
	readonly unknown: number;
	readonly members: Report['members'];
	readonly crashed?: Report['crashed'];
	readonly isPartial?: true;
	readonly hostSummary?: string | undefined;
	readonly unreadSources?: readonly UnreadSource[];
	readonly isDataUncompared?: true;
	readonly saved?: Report['saved'];
	readonly openError?: string;
	readonly anomalies?: Report['anomalies'];
}

export interface ExplainedCause extends FoundCause {
	readonly steps: readonly ActionStep[];
	readonly findings: readonly Finding[];
}

/** Equal findings for several subjects. */
export interface ProblemGroup {
	readonly check: string;
	readonly title: string;
	readonly severity: Severity;
	readonly findings: readonly [Finding, ...Finding[]];
}

/** Weight of a finding when causes are compared. */
const weights: Readonly<Record<Severity, number>> = { error: 100, warning: 10, info: 1 };

/** Picks the fewest causes that explain the findings. Pure, and fast enough to call wherever they are shown. */
export function explain(report: Report): Explained {
	const findings = findingsOf(report);
	const picked = byUrgency(pickCauses(report.causes ?? [], findings), report.state);
	const causes = orderActions(picked, report.votes ?? []).map(each => ({ ...each, action: actionText(each.steps) }));
	const explained = new Set(causes.flatMap(each => each.findings));
	const groups = groupsOf(findings.filter(finding => !explained.has(finding))).sort(byReach);
	return {
		...(report.state && { state: report.state }),
		...(report.kubernetes && { kubernetes: report.kubernetes }),
		causes,
		risks: groups.filter(group => !isHygiene(group)),
		hygiene: groups.filter(isHygiene),
		unknown: report.verdicts.filter(({ verdict }) => verdict.kind === 'unknown').length,
		members: report.members,
		crashed: report.crashed,
		...(hasUnreadFiles(report) && { isPartial: true }),
		hostSummary: report.hostSummary,
		...(report.unreadSources && { unreadSources: report.unreadSources }),
		...(report.isDataUncompared && { isDataUncompared: true }),
		...(report.openError !== undefined && { openError: report.openError }),
		...(report.anomalies && { anomalies: report.anomalies }),
		...(report.saved && { saved: report.saved }),
	};
}

/** The cause with the worst impact, which the state of the cluster follows from. */
export function mainCauseOf({ causes, state }: Pick<Explained, 'causes' | 'state'>): ExplainedCause | undefined {
	return byUrgency(causes, state)[0];
}

/**
 * By impact, then by layer. While etcd works, a fault that was found on a host goes before causes that only name a part. Faults
 * of applications go after those that cost the control plane its redundancy, and first those that leave one without a ready pod.
 */
function byUrgency(causes: readonly ExplainedCause[], state: ClusterState | undefined): ExplainedCause[] {
	const isFailing = state?.reads === 'fail' || state?.writes === 'fail';
	const isFound = !isFailing && causes.some(each => isOnHost(each) && !each.isFallback);
	const rankOf = (each: ExplainedCause): readonly number[] => {
		const isApplication = isOfApplications(each) && (each.impact === 'workloads' || each.impact === 'load');
		return [
			Number(isFound && (isApplication || each.isFallback)),
			impacts.indexOf(isApplication && each.impact === 'workloads' ? 'redundancy' : each.impact),
			Number(isApplication),
			Number(isApplication && !each.stopsWorkload),
			layerHeight(each.layer),
		];
	};
	const ranked = causes.map(cause => ({ cause, rank: rankOf(cause) }));
	ranked.sort((a, b) => a.rank.map((value, index) => value - (b.rank[index] ?? 0)).find(Boolean) ?? 0);
	return rootsFirst(ranked.map(({ cause }) => cause));
}

/** Keeps the order, except that a cause moves before the first of its effects. */
function rootsFirst(causes: readonly ExplainedCause[]): ExplainedCause[] {
	const seen = new Set<ExplainedCause>();
	const withRoots = (each: ExplainedCause): ExplainedCause[] => {
		if (seen.has(each)) {
			return [];
		}
		seen.add(each);
		const roots = each.after ? causes.filter(({ cause }) => each.after?.includes(cause)) : [];
		return [...roots.flatMap(withRoots), each];
	};
	return causes.flatMap(withRoots);
}

function isOnHost({ effect, impact, layer }: FoundCause): boolean {
	return effect !== undefined && impact !== 'workloads' && layer !== 'workloads';
}

function pickCauses(found: readonly FoundCause[], findings: readonly Finding[]): ExplainedCause[] {
	const picked: ExplainedCause[] = [];
	const left = new Set(findings);
	const rest = new Set(found);
	for (;;) {
		const useful = [...rest].map(each => ({ each, covers: coveredBy(each, left) })).filter(isUseful);
		// A cause takes the findings that it shares with its effect.
		const roots = useful.filter(
			({ each: { after } }) => !after || !useful.some(({ each }) => after.includes(each.cause)),
		);
		const ranked = roots.length > 0 ? roots : useful;
		ranked.sort((a, b) => Number(a.each.isFallback) - Number(b.each.isFallback) || weightOf(b) - weightOf(a));
		const [best] = ranked;
		if (!best) {
			return picked;
		}
		rest.delete(best.each);
		best.covers.forEach(finding => left.delete(finding));
		// A finding that several causes explain is shown with the first one.
		const { steps = [{ kind: 'manual', text: best.each.action }] } = best.each;
		picked.push({ ...best.each, steps, findings: best.covers });
	}
}

interface Ranked {
	readonly each: FoundCause;
	readonly covers: readonly Finding[];
}

function isUseful({ covers }: Ranked): boolean {
	return covers.length > 0;
}

function weightOf({ covers }: Ranked): number {
	return covers.reduce((sum, { severity }) => sum + weights[severity], 0);
}

function coveredBy({ explains }: FoundCause, findings: ReadonlySet<Finding>): Finding[] {
	const keys = new Set(explains);
	return [...findings].filter(finding => keys.has(findingKey(finding)));
}

function groupsOf(findings: readonly Finding[]): ProblemGroup[] {
	return [...Map.groupBy(findings, ({ check }) => check)].flatMap(([check, [first, ...others]]) =>
		first ? [{ check, title: first.title, severity: first.severity, findings: [first, ...others] as const }] : [],
	);
}

/** By weight, then what more things can depend on: etcd and hosts, objects of the cluster, kube-system, the rest. */
function byReach(a: ProblemGroup, b: ProblemGroup): number {
	const depthOf = ({ findings: [{ subject }] }: ProblemGroup): number => {
		const depth = subject.kind === 'object' ? [undefined, 'kube-system'].indexOf(subject.namespace) : undefined;
		return depth === undefined ? 0 : depth < 0 ? 3 : depth + 1;
	};
	return byWeight(a.findings[0], b.findings[0]) || depthOf(a) - depthOf(b);
}

function isHygiene({ severity, findings: [first] }: ProblemGroup): boolean {
	return first.isHygiene === true || severity === severities.at(-1);
}
