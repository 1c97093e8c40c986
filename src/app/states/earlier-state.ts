import { t } from '../../base/localize.ts';
import { finish, yieldToEventLoop } from '../../base/node/yielding.ts';
import { explain } from '../../engine/explain.ts';
import { findNewPart, joinSigns, listFailures, type Failure } from '../../engine/failures.ts';
import type { StateGroup, StateSummary } from '../../model/states/kept-state.ts';
import type { Run } from '../diagnosis.ts';
import type { LeadSource } from '../leads/lead-source.ts';
import { addingChanges, addingRevisions, type Comparison } from './add-changes.ts';
import { compareGroups } from './compare-groups.ts';
import { areOtherClusters, haveOtherApiService, haveOtherEtcd, sharePlace } from './identity.ts';
import { withNotes } from './keep-state.ts';
import { describeFault } from './present-fault.ts';
import type { Baseline, StateOptions, TakenState } from './state-options.ts';
import { StateReader } from './state-reader.ts';
import type { Difference } from './state-source.ts';
import type { StoredState } from './state-store.ts';
import { takingState } from './take-state.ts';

/** A change can be older than the last state without a symptom. So many states of each group are tried, until one shows a suspect. */
const maxRounds = 3;
/** If all states have the fault, the changes of this time are shown. Quorum default. */
const recentMs = 86_400_000;

type WithState = Run & { readonly state: TakenState };

/** Adds the present state to a run, and what has changed since the cluster last worked. */
export async function compareWithEarlier<Judged extends Run>(
	given: Judged,
	{ baseline, usesKept, readAt, reader = new StateReader() }: StateOptions,
	sources: readonly LeadSource[],
	signal: AbortSignal,
): Promise<Judged> {
	await yieldToEventLoop();
	const failures = listFailures(explain(given.report));
	const run = { ...given, state: await inSlices(takingState(given, failures, sources, readAt), signal) };
	if (baseline) {
		const refusal = refuseBaseline(baseline, run.state);
		return refusal === undefined
			? compareWithBaseline(run, baseline, failures, signal)
			: withNotes(await addRevisions(run, failures, signal), [refusal]);
	}
	if (!usesKept || failures.length === 0) {
		reader.clear();
		return addRevisions(run, failures, signal);
	}
	const compared = await compareWithKept(run, failures, reader, signal);
	const { problem } = reader;
	return withNotes(compared, problem === undefined ? [] : [t('An earlier state was not compared: {0}', problem)]);
}

/** Starts in a turn of its own. Otherwise the slices of several short stages would add up to one long block. */
async function inSlices<Result>(work: Generator<void, Result>, signal: AbortSignal): Promise<Result> {
	await yieldToEventLoop();
	return finish(work, signal, 1);
}

/** A run of a file has them already. */
async function addRevisions<Judged extends WithState>(
	run: Judged,
	failures: readonly Failure[],
	signal: AbortSignal,
): Promise<Judged> {
	return run.changes ? run : inSlices(addingRevisions(run, failures, run.state.sources), signal);
}

/** Why the file cannot be compared. */
function refuseBaseline({ path, summary, groups }: Baseline, present: TakenState): string | undefined {
	const { identity, takenAt } = present.summary;
	// A CA that was replaced on the same hosts is a change.
	const hasUids = identity.uid !== undefined && summary.identity.uid !== undefined;
	const isOther = areOtherClusters(identity, summary.identity) && (hasUids || !sharePlace(identity, summary.identity));
	if (
		isOther ||
		haveOtherEtcd(identity, summary.identity) ||
		(!hasUids && haveOtherApiService(groups, present.groups))
	) {
		return t('{0} was not compared, because it is from another cluster.', path);
	}
	if (summary.takenAt > takenAt) {
		return t('{0} was not compared, because it is newer than this diagnosis.', path);
	}
	if (!groups.some(({ name }) => present.groups.some(group => group.name === name))) {
		return t('{0} was not compared, because it has nothing that this diagnosis could read.', path);
	}
	return undefined;
}

async function compareWithBaseline<Judged extends WithState>(
	run: Judged,
	{ path, summary, groups }: Baseline,
	failures: readonly Failure[],
	signal: AbortSignal,
): Promise<Judged> {
	const { sources } = run.state;
	const lacked = listLacked(failures, summary);
	const fault = describeFault(run, lacked.length > 0 ? lacked : failures, sources);
	const differences = await inSlices(comparing(groups, run.state.groups), signal);
	const comparison: Comparison = { differences, since: summary.takenAt, state: 'asked' };
	const compared = await inSlices(addingChanges(run, fault, sources, comparison), signal);
	return withNotes(
		compared,
		compared.changes?.length ? [] : [t('Nothing that Quorum compares has changed since {0}.', path)],
	);
}

function* comparing(earlier: readonly StateGroup[], present: readonly StateGroup[]): Generator<void, Difference[]> {
	const differences: Difference[][] = [];
	for (const group of present) {
		const before = earlier.find(({ name }) => name === group.name);
		differences.push(before ? yield* compareGroups(before, group) : []);
	}
	return differences.flat();
}

async function compareWithKept<Judged extends WithState>(
	run: Judged,
	failures: readonly Failure[],
	reader: StateReader,
	signal: AbortSignal,
): Promise<Judged> {
	const { summary, groups, sources } = run.state;
	const stored = (await reader.list(summary.identity)).filter(each => groups.some(group => isEarlier(each, group)));
	const working = findStatesBefore(failures, stored);
	const [newest] = working;
	const states = newest ? working : orderOfFailed(stored, summary.takenAt);
	await yieldToEventLoop();
	let fault = describeFault(run, newest ? listLacked(failures, newest.summary) : failures, sources);
	const tried: Judged[] = [];
	for (let round = 0; round < (newest ? maxRounds : 1); round++) {
		const earlier: StateGroup[] = [];
		const used = new Set<StoredState | undefined>();
		for (const group of groups) {
			const state = states.filter(each => isEarlier(each, group))[round];
			used.add(state);
			earlier.push(...(state ? await reader.read(state, signal) : []).filter(({ name }) => name === group.name));
		}
		if (earlier.length === 0) {
			continue;
		}
		// A newer state can already have a fault whose effect came later.
		const latest = working.find(state => used.has(state));
		const lacked = latest ? listLacked(failures, latest.summary) : failures;
		if (joinSigns(lacked).join() !== joinSigns(fault.failures).join()) {
			fault = describeFault(run, lacked, sources);
		}
		const differences = await inSlices(comparing(earlier, groups), signal);
		const since = Math.min(...earlier.map(({ readAt }) => readAt));
		const comparison: Comparison = { differences, since, state: newest ? 'worked' : 'failed' };
		const compared = await inSlices(addingChanges(run, fault, sources, comparison), signal);
		if (compared.changes?.some(({ isGuess }) => isGuess)) {
			return compared;
		}
		tried.push(compared);
	}
	return (
		tried.find(({ changes }) => changes?.length) ?? tried[0] ?? inSlices(addingChanges(run, fault, sources), signal)
	);
}

function isEarlier({ summary }: StoredState, { name, readAt }: StateGroup): boolean {
	return summary.groups.some(group => group.name === name && group.readAt < readAt);
}

function listLacked(failures: readonly Failure[], { signs }: StateSummary): Failure[] {
	const seen = new Set(signs);
	return failures.flatMap(failure => findNewPart(failure, seen) ?? []);
}

/** The states without the most urgent fault that any state lacks, newest first. Real clusters are never free of faults. */
function findStatesBefore(failures: readonly Failure[], stored: readonly StoredState[]): StoredState[] {
	const states = stored.map(state => ({ state, seen: new Set(state.summary.signs) }));
	for (const failure of failures) {
		const without = states.filter(({ seen }) => findNewPart(failure, seen));
		if (without.length > 0) {
			return without.map(({ state }) => state);
		}
	}
	return [];
}

/** The oldest of the recent states is first, so that a second diagnosis shows the same changes. */
function orderOfFailed(newestFirst: readonly StoredState[], now: number): StoredState[] {
	const isRecent = ({ summary }: StoredState): boolean => now - summary.takenAt <= recentMs;
	return [...newestFirst.filter(isRecent).reverse(), ...newestFirst.filter(state => !isRecent(state))];
}
