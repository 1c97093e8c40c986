import type { StateSummary } from '../../model/states/kept-state.ts';

export interface SizedState {
	readonly summary: StateSummary;
	readonly bytes: number;
}

/** For all states of a cluster. */
export const maxStateBytes = 20_000_000;

const hourMs = 3_600_000;
const ages = [hourMs, 24 * hourMs, 7 * 24 * hourMs];
/** A cluster can have a fault from each of its last hundred runs. */
const maxBeforeFaults = 8;

/**
 * The states to keep. A diagnosis over SSH, one with a kubeconfig and the live view read different groups, so each group has its own:
 * the last before each open fault, the last, and those of about an hour, a day and a week ago. If space is short, in this order.
 */
export function chooseKeptStates<State extends SizedState>(states: readonly State[], now: number): State[] {
	const newestFirst = states.toSorted((a, b) => b.summary.takenAt - a.summary.takenAt);
	const names = new Set(states.flatMap(({ summary }) => summary.groups.map(({ name }) => name)));
	const series = [...names].map(name =>
		newestFirst.filter(({ summary }) => summary.groups.some(group => group.name === name)),
	);
	const wanted = new Set([
		...series.flatMap(listBeforeFaults),
		...series.flatMap(each => each.slice(0, 1)),
		...ages.flatMap(age => series.flatMap(each => listAround(each, now - age))),
	]);
	let leftBytes = maxStateBytes;
	return [...wanted].filter(({ bytes }) => {
		const fits = bytes <= leftBytes;
		leftBytes -= fits ? bytes : 0;
		return fits;
	});
}

/** For each sign of the newest state, the last one without it. Those of the oldest faults are first. */
function listBeforeFaults<State extends SizedState>([newest, ...older]: readonly State[]): State[] {
	let open = newest?.summary.signs ?? [];
	const before = older.filter(({ summary }) => {
		const [count, had] = [open.length, new Set(summary.signs)];
		open = open.filter(sign => had.has(sign));
		return open.length < count;
	});
	return before.toReversed().slice(0, maxBeforeFaults);
}

/** The newest state before a time, and the one that takes its place next. */
function listAround<State extends SizedState>(newestFirst: readonly State[], time: number): State[] {
	const before = newestFirst.find(({ summary }) => summary.takenAt <= time);
	const after = newestFirst.findLast(({ summary }) => summary.takenAt > time);
	return [before, after].filter(state => state !== undefined);
}
