import { textOf } from '../model/kubernetes.ts';
import type { KeptChange, KeptHistory } from '../storage/format/kept-history.ts';
import { isUnreadable, storedObject } from './stored-object.ts';

interface Renewal {
	readonly name: string;
	readonly change: KeptChange;
}

/** With this many Leases, one is renewed several times per second. */
const maxLeases = 300;
/** Uses the median of this many renewals, because single nodes can have a wrong clock. */
const neighbors = 9;
const maxSkewMs = 60_000;

/** Determines when revisions were written, from the timestamps of Lease renewals. */
export class RevisionTimes {
	readonly #history: KeptHistory;
	readonly #renewals: readonly Renewal[];

	constructor(history: KeptHistory, root: string) {
		this.#history = history;
		const leases = [...history.range(`${root}leases/`)].slice(0, maxLeases);
		this.#renewals = leases
			.flatMap(name => history.changes(name).map(change => ({ name, change })))
			.filter(({ change }) => !change.isTombstone && !change.isLost)
			.sort((a, b) => a.change.main - b.change.main);
	}

	/** Milliseconds since 1970, accurate to the interval between two renewals. Undefined without Leases. */
	timeOf(revision: number): number | undefined {
		return this.#timeAt(Math.max(0, this.#first(({ change }) => change.main > revision) - 1));
	}

	/** How many seconds after `timeOf` a revision can have been written. Undefined if no Lease was renewed after it. */
	errorOf(revision: number): number | undefined {
		const next = this.#renewals[this.#first(({ change }) => change.main > revision)];
		const [from, to] = [this.timeOf(revision), next && this.timeOf(next.change.main)];
		return from === undefined || to === undefined || to <= from ? undefined : Math.ceil((to - from) / 1000);
	}

	/** The newest revision that was certainly written at that time; undefined before the first renewal. */
	revisionAt(time: number): number | undefined {
		const next = this.#first((_, at) => (this.#timeAt(at) ?? 0) > time);
		return this.#renewals[next - 1]?.change.main;
	}

	/** Binary search for the first matching renewal; reads timestamps from the file as needed. */
	#first(isAfter: (renewal: Renewal, at: number) => boolean): number {
		let [low, high] = [0, this.#renewals.length];
		while (low < high) {
			const middle = (low + high) >>> 1;
			const renewal = this.#renewals[middle];
			[low, high] = renewal && isAfter(renewal, middle) ? [low, middle] : [middle + 1, high];
		}
		return low;
	}

	#timeAt(at: number): number | undefined {
		const near = this.#renewals.slice(Math.max(0, at + 1 - neighbors), at + 1).flatMap(each => this.#read(each));
		const median = near.toSorted((a, b) => a - b)[near.length >>> 1];
		return median === undefined ? undefined : Math.max(...near.filter(time => Math.abs(time - median) < maxSkewMs));
	}

	#read({ name, change }: Renewal): number[] {
		const pair = this.#history.read(name, change);
		const lease = pair && storedObject(pair);
		const time = lease && !isUnreadable(lease) ? Date.parse(textOf(lease, 'spec', 'renewTime') ?? '') : NaN;
		return Number.isNaN(time) ? [] : [time];
	}
}
