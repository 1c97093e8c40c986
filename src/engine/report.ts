import type { Vote } from '../model/action.ts';
import type { ClusterState, FoundCause, KubernetesState } from '../model/cause.ts';
import type { CheckId } from '../model/check-ids.ts';
import type { FactName } from '../model/facts.ts';
import { severities, type Finding, type Verdict } from '../model/finding.ts';
import type { MemberSummary } from '../model/members.ts';
import type { Permission } from '../model/permission.ts';

export interface CheckVerdict {
	readonly check: CheckId;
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
	/** The state of the hosts that were read, if the cluster does not show it, as a sentence. */
	readonly hostSummary?: string;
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
	/** Why a file that may matter was not checked, or only in part: one sentence for each. */
	readonly uncheckedFiles?: readonly string[];
	/** A text has no known cause, and no sign that its program works. `notes` has its last errors. */
	readonly isUnexplained?: true;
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

/** Adds why files were not read, or only in part. With any reason, the report is not a clean result. */
export function withSkipped(report: Report, reasons: readonly string[]): Report {
	const added = [...new Set(reasons)];
	const uncheckedFiles = [...(report.uncheckedFiles ?? []), ...added];
	return added.length === 0 ? report : { ...report, uncheckedFiles, notes: [...report.notes, ...added] };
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

/** The checks that need deeper access than the user chose. */
export function countBeyondAccess({ verdicts }: Pick<Report, 'verdicts'>): number {
	return verdicts.filter(({ verdict }) => verdict.kind === 'unknown' && verdict.isBeyondAccess).length;
}

/** Whether more than half of the checks that the access allows could not run: then "no findings" does not mean healthy. */
export function isMostlyUnknown({ verdicts }: Pick<Report, 'verdicts'>): boolean {
	const having = (kind: Verdict['kind']) => verdicts.filter(({ verdict }) => verdict.kind === kind).length;
	return having('unknown') - countBeyondAccess({ verdicts }) > having('passed') + having('failed');
}
