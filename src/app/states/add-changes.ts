import { t } from '../../base/localize.ts';
import { joinSigns, type Failure } from '../../engine/failures.ts';
import type { Facts } from '../../model/facts.ts';
import type { PutBack, SuspectChange } from '../../model/states/suspect-change.ts';
import { formatClock } from '../../report/page/course-words.ts';
import type { Run } from '../diagnosis.ts';
import { maxItems } from '../leads/find-leads.ts';
import type { LeadSource } from '../leads/lead-source.ts';
import { withChangeLead } from './change-lead.ts';
import { joinChanges, toChangeEntry, toChangeItem, type FoundChange } from './change-words.ts';
import { joinAcrossHosts, type JoinedChange } from './join-hosts.ts';
import { describeFault, type PresentFault } from './present-fault.ts';
import { rankingChanges, type RankedChange } from './rank-changes.ts';
import type { Difference, StateSource } from './state-source.ts';

/** Differences from an earlier state. */
export interface Comparison {
	readonly differences: readonly Difference[];
	/** When it was read. */
	readonly since: number;
	/** `asked`: the user has named it, and so wants to see all that differs. `failed`: it already had the fault. */
	readonly state: 'asked' | 'worked' | 'failed';
}

function findSource(sources: readonly LeadSource[], { source }: Difference): StateSource | undefined {
	return sources.find(({ states }) => states.name === source)?.states;
}

/** The differences that matter, each once. */
export function* describingChanges(
	differences: readonly Difference[],
	facts: Partial<Facts>,
	sources: readonly LeadSource[],
): Generator<void, FoundChange[]> {
	const described: Parameters<typeof joinChanges>[0][number][] = [];
	for (const difference of differences) {
		const words = findSource(sources, difference)?.describe(difference, facts);
		described.push(...(words ? [{ ...words, difference }] : []));
		yield;
	}
	return joinChanges(described);
}

/** Without an earlier state, the changes are the last rollouts of what fails. */
export function* addingRevisions<Judged extends Run>(
	run: Judged,
	failures: readonly Failure[],
	sources: readonly LeadSource[],
): Generator<void, Judged> {
	return failures.length === 0
		? { ...run, changes: [] }
		: yield* addingChanges(run, describeFault(run, failures, sources), sources);
}

/** The run with the most suspect changes among its leads. */
export function* addingChanges<Judged extends Run>(
	run: Judged,
	fault: PresentFault,
	sources: readonly LeadSource[],
	comparison?: Comparison,
): Generator<void, Judged> {
	const { failures, revisions } = fault;
	const { differences = [], since = 0, state } = comparison ?? {};
	const hadFault = state === 'failed';
	// A rollout can be older than a state that has its fault.
	const all = hadFault ? preferFirst(revisions, differences) : preferFirst(differences, revisions);
	const found = yield* describingChanges(all, run.collected.facts, sources);
	yield;
	const isAfterFault = ({ difference }: FoundChange): boolean => hadFault && !revisions.includes(difference);
	// Beside a proved cause, what it does not depend on only distracts.
	const isProved = failures.every(({ certainty }) => certainty === 'proved') && state !== 'asked';
	const byHost = (yield* rankingChanges(found, fault, run.report.takenAt))
		.filter(change => (isAfterFault(change) ? change.isSuspect : !isProved || change.closeness !== 'none'))
		.toSorted((a, b) => Number(isAfterFault(a)) - Number(isAfterFault(b)));
	const ranked = joinAcrossHosts(byHost, change => proposePutBack(change, run, sources) !== undefined);
	if (ranked.length === 0 && (state === undefined || hadFault)) {
		return { ...run, changes: [] };
	}
	yield;
	const shown = ranked.slice(0, maxItems).map(change => ({
		isSuspect: change.isSuspect && !isAfterFault(change),
		// Going back to a state that had the fault cures nothing.
		change: toSuspect(change, isAfterFault(change) ? [] : failures, run, sources),
	}));
	const report = withChangeLead(run.report, {
		suspects: shown.flatMap(({ isSuspect, change }) => (isSuspect ? change.item : [])),
		others: shown.flatMap(({ isSuspect, change }) => (isSuspect ? [] : change.item)),
		count: ranked.length,
		names: new Set(found.map(({ difference }) => difference.item.name)),
		workedAt: hadFault ? 0 : since,
	});
	const time = formatClock(since, report.takenAt);
	const doubt = t('Most symptoms were already there at {0}, so later changes may be unrelated to them.', time);
	const notes = ranked.some(isAfterFault) ? [...report.notes, doubt] : report.notes;
	return { ...run, changes: shown.map(({ change }) => change), report: { ...report, notes } };
}

/** An item that both lists have is taken from the first. */
function preferFirst(first: readonly Difference[], second: readonly Difference[]): Difference[] {
	const names = new Set(first.map(({ item }) => item.name));
	return [...first, ...second.filter(({ item }) => !names.has(item.name))];
}

/** `failures` are those that it may have caused. */
function toSuspect(
	change: JoinedChange,
	failures: readonly Failure[],
	run: Run,
	sources: readonly LeadSource[],
): SuspectChange {
	const { takenAt } = run.report;
	const { before, after } = change.difference;
	const mayBeCause = failures.length > 0;
	return {
		entry: toChangeEntry(change, takenAt),
		inTimeline: change.parts.map(part => toChangeEntry(part, takenAt)),
		item: toChangeItem(change, takenAt),
		before,
		after,
		putBack: mayBeCause ? proposePutBack(change, run, sources) : undefined,
		isGuess: mayBeCause && isWorthTry(change, failures),
		signs: joinSigns(failures),
	};
}

/** A try interrupts something. So the better the reason of a failure is known, the better the change must fit it. */
function isWorthTry({ isSuspect, isNamed, closeness }: RankedChange, failures: readonly Failure[]): boolean {
	const certainties = failures.map(({ certainty }) => certainty);
	const mayBeUnnamed = !certainties.includes('proved') && (closeness === 'own' || !certainties.includes('likely'));
	return isSuspect && (isNamed || mayBeUnnamed);
}

/** A change is put back on all its nodes, or not at all. */
function proposePutBack(
	{ alike }: FoundChange,
	{ collected }: Run,
	sources: readonly LeadSource[],
): PutBack | undefined {
	const proposals = alike.map(each => findSource(sources, each)?.proposePutBack?.(each, collected.facts));
	const known = proposals.filter(each => each !== undefined);
	return known.length === 0 || known.length < proposals.length
		? undefined
		: { changes: known.flatMap(({ changes }) => changes), warning: known.find(({ warning }) => warning)?.warning };
}
