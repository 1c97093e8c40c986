import { atOnce } from '../base/at-once.ts';
import { factsOf, isEnabled, paramsOf, pause, severityIn, type Check, type CheckSettings } from './check.ts';
import { findCauses, type Cause } from './cause.ts';
import type { Collected } from './collect.ts';
import type { ClusterState, FoundCause, KubernetesState } from '../model/cause.ts';
import type { FactName, Facts } from '../model/facts.ts';
import { severities, type Finding, type Outcome, type Problem, type Severity, type Verdict } from '../model/finding.ts';
import { clusterIdOf, summarizeMembers, type MemberSummary } from '../model/members.ts';
import type { Permission } from '../model/permission.ts';
import { t } from '../base/localize.ts';
import { Crashes } from './crashes.ts';
import type { Vote } from '../model/action.ts';
import type { CommandWriter } from './commands.ts';

export interface CheckVerdict {
	readonly check: string;
	readonly verdict: Verdict;
}

/** The result of a run, from which all output is made. */
export interface Report {
	/** Milliseconds since 1970. */
	readonly takenAt: number;
	readonly cluster: { readonly id: string; readonly name: string };
	readonly members: readonly MemberSummary[];
	readonly verdicts: readonly CheckVerdict[];
	/** What works now; missing if no cluster was queried. */
	readonly state?: ClusterState;
	/** Missing if no API server was queried. */
	readonly kubernetes?: KubernetesState;
	/** The voters of etcd, by which `explain` orders actions. */
	readonly votes?: readonly Vote[];
	/** Options that connect the `quorum` commands in remedies to this cluster. */
	readonly planOptions?: string;
	/** Every cause that the facts prove. `explain` picks those that are shown. */
	readonly causes?: readonly FoundCause[];
	/** What changed shortly before the run, newest first. */
	readonly changes?: readonly string[];
	/** Remarks about the run itself, for example that TLS was not verified. */
	readonly notes: readonly string[];
	/** IDs of the checks and causes that threw; missing if none did. `notes` has the errors. */
	readonly crashed?: readonly string[];
	/** What the API server denied, and to which user. */
	readonly refused?: Refused;
	/** The stored run before this one, and its findings that are resolved now. */
	readonly previous?: { readonly takenAt: number; readonly resolved: readonly Finding[] };
}

export interface Refused {
	/** User name as in roles; missing if the API server does not report it. */
	readonly user?: string;
	readonly permissions: Partial<Record<FactName, Permission>>;
}

interface About {
	readonly name: string;
	readonly takenAt: number;
	readonly notes?: readonly string[];
	readonly state?: ClusterState;
	readonly kubernetes?: KubernetesState;
	readonly changes?: readonly string[];
	/** Evaluated after the checks. Of equally good causes, the first is preferred. */
	readonly causes?: readonly Cause[];
	readonly votes?: readonly Vote[];
	readonly writer?: CommandWriter;
	/** Secrets that are still in the facts, to remove them from the error of a check that throws. */
	readonly secrets?: () => readonly string[];
}

/** Runs every enabled check whose facts are available. The others, and those that throw, are unknown, with the reason. */
export function diagnose(
	checks: readonly Check[],
	collected: Collected,
	settings: CheckSettings,
	about: About,
): Report {
	return atOnce(diagnosing(checks, collected, settings, about));
}

/** `diagnose` in steps of at most one check: a cluster can have tens of thousands of objects. */
export function* diagnosing(
	checks: readonly Check[],
	collected: Collected,
	settings: CheckSettings,
	about: About,
): Generator<void, Report> {
	const { facts } = collected;
	const verdicts: CheckVerdict[] = [];
	const crashes = new Crashes(about.secrets);
	const unknown = (reason: string): Verdict => ({ kind: 'unknown', missing: [], reason });
	for (const check of checks.filter(each => isEnabled(each, settings))) {
		const verdict = yield* crashes.contain(check.id, judging(check, collected, settings), unknown);
		verdicts.push({ check: check.id, verdict });
		yield;
	}
	const causes = yield* findCauses(about.causes ?? [], facts, findingsOf({ verdicts }), crashes, about.writer);
	return {
		takenAt: about.takenAt,
		cluster: { id: clusterIdOf({ statuses: facts.statuses ?? [] }), name: about.name },
		members: summarizeMembers(facts),
		verdicts,
		...(about.state && { state: about.state }),
		...(about.kubernetes && { kubernetes: about.kubernetes }),
		causes,
		votes: about.votes ?? [],
		...(about.changes && { changes: about.changes }),
		notes: [...crashes.notes.values(), ...(about.notes ?? [])],
		...(crashes.notes.size > 0 && { crashed: [...crashes.notes.keys()] }),
	};
}

/** The facts that the enabled checks read, and those that every report shows. */
export function factsNeeded(checks: readonly Check[], settings: CheckSettings): Set<FactName> {
	const shown: FactName[] = ['now', 'endpoints', 'statuses', 'memberLists'];
	return new Set([...shown, ...checks.filter(check => isEnabled(check, settings)).flatMap(factsOf)]);
}

function* judging(check: Check, { facts, gaps }: Collected, settings: CheckSettings): Generator<void, Verdict> {
	const { needs, helps = [] } = check;
	const isThere = (name: FactName) => facts[name] !== undefined;
	const missing = factsOf(check).some(isThere) ? needs.filter(name => !isThere(name)) : factsOf(check);
	if (missing.length > 0) {
		const reasons = missing.map(name => gaps[name] ?? t('This data was not collected.'));
		return { kind: 'unknown', missing, reason: [...new Set(reasons)].join(' ') };
	}
	const outcomes: Outcome[] = [];
	const empty = Object.fromEntries(helps.map(name => [name, []]));
	// Safe because every fact of `needs` is present.
	for (const outcome of check.run({ ...empty, ...facts } as Facts, paramsOf(check, settings))) {
		if (outcome !== pause) {
			outcomes.push(outcome);
		}
		yield;
	}
	return verdictOf(check, outcomes, severityIn(settings, check));
}

function verdictOf(check: Check, outcomes: readonly Outcome[], override: Severity | 'off' | undefined): Verdict {
	const unknowns = outcomes.filter(outcome => 'unknown' in outcome);
	const findings = outcomes
		.filter(outcome => 'message' in outcome)
		.map(problem => findingOf(check, problem, override))
		.sort((a, b) => severities.indexOf(a.severity) - severities.indexOf(b.severity));
	const reason = [...new Set(unknowns.map(outcome => outcome.unknown))].join(' ');
	if (findings.length > 0) {
		return { kind: 'failed', findings, ...(reason !== '' && { reason }) };
	}
	if (unknowns.length > 0) {
		return { kind: 'unknown', missing: [...new Set(unknowns.flatMap(outcome => outcome.missing ?? []))], reason };
	}
	const notApplicable = outcomes.find(outcome => 'notApplicable' in outcome);
	return notApplicable ? { kind: 'notApplicable', reason: notApplicable.notApplicable } : { kind: 'passed' };
}

function findingOf(check: Check, problem: Problem, override: Severity | 'off' | undefined): Finding {
	const severity = override && override !== 'off' ? override : (problem.severity ?? check.severity);
	return {
		...problem,
		check: check.id,
		title: t(check.title),
		...(check.isHygiene && { isHygiene: true }),
		severity,
		remedy: problem.remedy ?? t(check.remedy),
	};
}

export function findingsOf(report: Pick<Report, 'verdicts'>): Finding[] {
	return report.verdicts
		.flatMap(({ verdict }) => (verdict.kind === 'failed' ? verdict.findings : []))
		.sort((a, b) => severities.indexOf(a.severity) - severities.indexOf(b.severity));
}

/** The notes about checks and causes that threw, for a report that takes over only a part of this one. */
export function crashNotesOf({ crashed = [], notes }: Report): string[] {
	return notes.filter(note => crashed.some(id => note.includes(id)));
}

/** Whether no check had the data that it needs: such a run proves nothing. */
export function isNothingKnown({ verdicts }: Pick<Report, 'verdicts'>): boolean {
	const kinds = new Set(verdicts.map(({ verdict }) => verdict.kind));
	return kinds.has('unknown') && !kinds.has('passed') && !kinds.has('failed');
}

/** Whether any member or the API server responded. If none did, the report shows only the reason. */
export function isAnyReachable(report: Report): boolean {
	return (
		report.members.some(member => member.reachable) ||
		report.verdicts.some(({ check, verdict }) => check.startsWith('kubernetes/') && verdict.kind !== 'unknown')
	);
}

/** Whether more than half of the applicable checks could not run: then "no findings" does not mean healthy. */
export function isMostlyUnknown({ verdicts }: Report): boolean {
	const having = (kind: Verdict['kind']) => verdicts.filter(({ verdict }) => verdict.kind === kind).length;
	return having('unknown') > having('passed') + having('failed');
}
