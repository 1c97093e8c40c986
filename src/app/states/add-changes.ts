import { explain } from '../../engine/explain.ts';
import { listFailures, type Failure } from '../../engine/failures.ts';
import type { Report } from '../../engine/report.ts';
import type { Facts } from '../../model/facts.ts';
import type { Lead, LeadItem } from '../../model/shapes/lead-shape.ts';
import type { PutBack, SuspectChange } from '../../model/states/suspect-change.ts';
import type { Run } from '../diagnosis.ts';
import { findFirstSymptom, maxItems } from '../leads/find-leads.ts';
import type { LeadSource } from '../leads/lead-source.ts';
import { findTrouble, type Trouble } from '../leads/trouble.ts';
import { joinChanges, toChangeEntry, toChangeItem, type FoundChange } from './change-words.ts';
import { isNamedBy } from './named-changes.ts';
import { rankChanges, type RankedChange, type Relation } from './rank-changes.ts';
import { closestOf, type Difference, type Failing, type StateSource } from './state-source.ts';

/** Differences from an earlier state. */
export interface Comparison {
	readonly differences: readonly Difference[];
	/** The failures that it did not have. */
	readonly failures: readonly Failure[];
	/** When it was read. */
	readonly since: number;
	/** The user has named it, and so wants to see all that differs. */
	readonly isAsked: boolean;
}

export function findSource(sources: readonly LeadSource[], { source }: Difference): StateSource | undefined {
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

/** The run with the most suspect changes among its leads. Without a comparison, these are the earlier revisions of what fails. */
export function* addingChanges<Judged extends Run>(
	run: Judged,
	sources: readonly LeadSource[],
	comparison?: Comparison,
): Generator<void, Judged> {
	const { report } = run;
	const { facts } = run.collected;
	const failures = comparison?.failures ?? listFailures(explain(report));
	if (failures.length === 0 && !comparison?.isAsked) {
		return { ...run, changes: [] };
	}
	const failing = describeFailing(failures, report, facts, sources);
	const compared = comparison?.differences ?? [];
	const names = new Set(compared.map(({ item }) => item.name));
	const revisions = sources
		.flatMap(({ states }) => states.listRevisions?.(facts, failing) ?? [])
		.filter(({ item }) => !names.has(item.name));
	const found = yield* describingChanges([...compared, ...revisions], facts, sources);
	if (found.length === 0 && !comparison) {
		return { ...run, changes: [] };
	}
	const relations = new Map(sources.map(({ states }) => [states.name, states.relate(facts, failing)]));
	const relate = (change: FoundChange): Relation => {
		const all = failures.length === 0 ? [] : change.alike.map(each => relations.get(each.source)?.(each) ?? 'none');
		const closeness = closestOf(all);
		const isNamed = closeness !== 'none' && failures.slice(0, maxNaming).some(each => isNamedBy(each, change));
		return { closeness, isNamed };
	};
	const symptomAt = findFirstSymptom(facts, failing.trouble, sources);
	// Beside a proved cause, what it does not depend on only distracts.
	const isProved = failures.every(({ certainty }) => certainty === 'proved') && !comparison?.isAsked;
	const ranked = rankChanges(found, relate, symptomAt, report.takenAt).filter(
		({ closeness }) => !isProved || closeness !== 'none',
	);
	yield;
	const shown = ranked.slice(0, maxItems);
	const changes = shown.map(change => toSuspect(change, failures, run, sources));
	return { ...run, changes, report: withChangeLead(report, shown, changes, found, ranked.length, comparison?.since) };
}

function describeFailing(
	failures: readonly Failure[],
	{ leads = [], anomalies }: Report,
	facts: Partial<Facts>,
	sources: readonly LeadSource[],
): Failing & { readonly trouble: Trouble } {
	const findings = failures.flatMap(failure => failure.findings);
	const errors = [...leads.filter(({ kind }) => kind === 'error'), ...(anomalies ? [anomalies] : [])];
	const texts = [
		...failures.flatMap(({ texts }) => texts),
		...errors.flatMap(({ items }) => items.map(({ text }) => text)),
	];
	return { findings, trouble: findTrouble(facts, findings, sources), text: texts.join('\n').slice(0, maxTextLength) };
}

/** Each changed item is looked for in it. */
const maxTextLength = 20_000;
/** The same for the texts of this many failures. */
const maxNaming = 10;

function toSuspect(
	change: RankedChange,
	failures: readonly Failure[],
	{ collected: { facts }, report }: Run,
	sources: readonly LeadSource[],
): SuspectChange {
	const { difference, alike } = change;
	const { before, after } = difference;
	const proposals =
		failures.length === 0 ? [] : alike.map(each => findSource(sources, each)?.proposePutBack?.(each, facts));
	return {
		entry: toChangeEntry(change, report.takenAt),
		item: toChangeItem(change, report.takenAt),
		before,
		after,
		putBack: joinPutBacks(proposals),
		isGuess: isWorthTry(change, failures),
		signs: [...new Set(failures.flatMap(({ signs }) => signs))],
	};
}

/** A try interrupts something. So the better the reason of a failure is known, the better the change must fit it. */
function isWorthTry({ isSuspect, isNamed, closeness }: RankedChange, failures: readonly Failure[]): boolean {
	const certainties = failures.map(({ certainty }) => certainty);
	const mayBeUnnamed = !certainties.includes('proved') && (closeness === 'own' || !certainties.includes('likely'));
	return isSuspect && (isNamed || mayBeUnnamed);
}

/** A change is put back on all its nodes, or not at all. */
function joinPutBacks(proposals: readonly (PutBack | undefined)[]): PutBack | undefined {
	const known = proposals.filter(each => each !== undefined);
	return known.length === 0 || known.length < proposals.length
		? undefined
		: { changes: known.flatMap(({ changes }) => changes), warning: known.find(({ warning }) => warning)?.warning };
}

/** Of the changes that only their times show, those stay that the comparison has not seen. They follow the suspect ones. */
function withChangeLead(
	report: Report,
	shown: readonly RankedChange[],
	changes: readonly SuspectChange[],
	found: readonly FoundChange[],
	count: number,
	workedAt = 0,
): Report {
	const { leads = [] } = report;
	const seen = new Set(found.map(({ difference }) => difference.item.name));
	// What was already so while the cluster worked is no start of its fault. An older file can still act only after a restart.
	const hasSuspect = shown.some(({ isSuspect }) => isSuspect);
	const isByTime = ({ event, at = Infinity, subjects = [] }: LeadItem): boolean =>
		event === undefined &&
		(at >= workedAt || (subjects.length > 0 && !hasSuspect)) &&
		!subjects.some(name => seen.has(name));
	const byTime = leads.flatMap(({ kind, items }) => (kind === 'change' ? items.filter(isByTime) : []));
	const having = (isSuspect: boolean): LeadItem[] =>
		changes.flatMap(({ item }, index) => (shown[index]?.isSuspect === isSuspect ? item : []));
	const items = [...having(true), ...byTime, ...having(false)].slice(0, maxItems);
	const lead: Lead[] = items.length > 0 ? [{ kind: 'change', items, total: count + byTime.length }] : [];
	const { leads: _leads, ...rest } = report;
	const all = [...leads.filter(({ kind }) => kind !== 'change'), ...lead];
	return all.length > 0 ? { ...rest, leads: all } : rest;
}
