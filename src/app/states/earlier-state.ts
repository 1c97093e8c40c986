import { t } from '../../base/localize.ts';
import { finish } from '../../base/node/yielding.ts';
import { explain } from '../../engine/explain.ts';
import { hasFault, listFailures, type Failure } from '../../engine/failures.ts';
import type { StateGroup } from '../../model/states/kept-state.ts';
import type { Run } from '../diagnosis.ts';
import type { LeadSource } from '../leads/lead-source.ts';
import { addingChanges } from './add-changes.ts';
import { compareGroups } from './compare-groups.ts';
import { areOtherClusters, sharePlace } from './identity.ts';
import type { Baseline, StateOptions, TakenState } from './state-options.ts';
import type { Difference } from './state-source.ts';
import { keepState, listStates, orNone, readGroups, type StoredState } from './state-store.ts';
import { takingState } from './take-state.ts';

/** A change can be older than the last state without a symptom. So many states of each group are tried, until one shows a suspect. */
const maxRounds = 3;

/** Adds the present state to a run, and what has changed since the cluster last worked. */
export async function compareWithEarlier<Judged extends Run>(
	given: Judged,
	options: StateOptions,
	sources: readonly LeadSource[],
	signal: AbortSignal,
): Promise<Judged> {
	const state = await finish(takingState(given, sources, options.readAt), signal);
	const run = { ...given, state };
	const failures = listFailures(explain(run.report));
	if (options.baseline) {
		return compareWithBaseline(run, options.baseline, failures, sources, signal);
	}
	if (!options.usesKept || failures.length === 0) {
		options.loaded?.clear();
		return run;
	}
	const problems = new Set<string>();
	const compared = await compareWithKept(run, failures, options, sources, text => problems.add(text), signal);
	return withNotes(
		compared,
		[...problems].slice(0, 1).map(problem => t('An earlier state was not compared: {0}', problem)),
	);
}

/** A folder that cannot be written is noted only beside a fault, which then has no earlier state. */
export async function keepStateOf<Judged extends Run>(run: Judged, signal: AbortSignal): Promise<Judged> {
	const problems: string[] = [];
	await (run.state && keepState(run.state, signal).catch(orNone(problem => problems.push(problem))));
	const notes = problems.map(problem =>
		t('Quorum cannot show what has changed, because it keeps no states: {0}', problem),
	);
	return run.state?.summary.signs.length && !run.changes?.length ? withNotes(run, notes) : run;
}

type WithState = Run & { readonly state: TakenState };

function withNotes<Judged extends Run>(run: Judged, notes: readonly string[]): Judged {
	return notes.length === 0 ? run : { ...run, report: { ...run.report, notes: [...run.report.notes, ...notes] } };
}

async function compareWithBaseline<Judged extends WithState>(
	run: Judged,
	{ path, summary, groups }: Baseline,
	failures: readonly Failure[],
	sources: readonly LeadSource[],
	signal: AbortSignal,
): Promise<Judged> {
	const { identity, takenAt } = run.state.summary;
	// A CA that was replaced on the same hosts is a change.
	const hasUids = identity.uid !== undefined && summary.identity.uid !== undefined;
	if (areOtherClusters(identity, summary.identity) && (hasUids || !sharePlace(identity, summary.identity))) {
		return withNotes(run, [t('{0} was not compared, because it is from another cluster.', path)]);
	}
	if (summary.takenAt > takenAt) {
		return withNotes(run, [t('{0} was not compared, because it is newer than this diagnosis.', path)]);
	}
	if (!groups.some(({ name }) => run.state.groups.some(group => group.name === name))) {
		return withNotes(run, [t('{0} was not compared, because it has nothing that this diagnosis could read.', path)]);
	}
	const differences = await finish(comparing(groups, run.state.groups), signal);
	const signs = new Set(summary.signs);
	const fresh = failures.filter(failure => !hasFault(signs, failure.signs));
	const comparison = {
		differences,
		since: summary.takenAt,
		failures: fresh.length > 0 ? fresh : failures,
		isAsked: true,
	};
	const compared = await finish(addingChanges(run, sources, comparison), signal);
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
	{ loaded = new Map() }: StateOptions,
	sources: readonly LeadSource[],
	onProblem: (text: string) => void,
	signal: AbortSignal,
): Promise<Judged> {
	const { summary, groups } = run.state;
	const stored = (await listStates(summary.identity, onProblem).catch(orNone(onProblem))) ?? [];
	const { states, lacked } = findStatesBefore(failures, stored, groups);
	[...loaded.keys()].filter(path => !states.some(each => each.path === path)).forEach(path => loaded.delete(path));
	const load = async (state: StoredState): Promise<readonly StateGroup[]> => {
		const read = loaded.get(state.path) ?? (await readGroups(state, signal).catch(orNone(onProblem))) ?? [];
		loaded.set(state.path, read);
		return read;
	};
	const tried: Judged[] = [];
	for (let round = 0; round < maxRounds; round++) {
		const earlier: StateGroup[] = [];
		for (const group of groups) {
			const state = states.filter(each => isEarlier(each, group))[round];
			earlier.push(...(state ? await load(state) : []).filter(({ name }) => name === group.name));
		}
		if (earlier.length === 0) {
			continue;
		}
		const differences = await finish(comparing(earlier, groups), signal);
		const since = Math.min(...earlier.map(({ readAt }) => readAt));
		const comparison = { differences, since, failures: lacked, isAsked: false };
		const compared = await finish(addingChanges(run, sources, comparison), signal);
		if (compared.changes?.some(({ isGuess }) => isGuess)) {
			return compared;
		}
		tried.push(compared);
	}
	return tried.find(({ changes }) => changes?.length) ?? tried[0] ?? run;
}

function isEarlier({ summary }: StoredState, { name, readAt }: StateGroup): boolean {
	return summary.groups.some(group => group.name === name && group.readAt < readAt);
}

/**
 * The states without the most urgent fault that any state lacks, newest first, and all failures that the first of them lacks. Real
 * clusters are never free of faults.
 */
function findStatesBefore(
	failures: readonly Failure[],
	stored: readonly StoredState[],
	groups: readonly StateGroup[],
): { readonly states: readonly StoredState[]; readonly lacked: readonly Failure[] } {
	const usable = stored
		.filter(state => groups.some(group => isEarlier(state, group)))
		.map(state => ({ state, seen: new Set(state.summary.signs) }));
	for (const { signs } of failures) {
		const without = usable.filter(({ seen }) => !hasFault(seen, signs));
		const [newest] = without;
		if (newest) {
			const lacked = failures.filter(failure => !hasFault(newest.seen, failure.signs));
			return { states: without.map(({ state }) => state), lacked };
		}
	}
	return { states: [], lacked: [] };
}
