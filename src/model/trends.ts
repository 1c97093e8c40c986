/** What is charted of each member. Sizes are in bytes, latencies in milliseconds, and `leader` is 1 or 0. */
export const figures = ['size', 'sizeInUse', 'fsyncP99', 'peerRoundTrip', 'leader'] as const;
export type Figure = (typeof figures)[number];

/** Points of this age or less are all kept; older ones are thinned out. */
export const detailedMs = 15 * 60_000;

/** Older points are dropped. */
export const keptMs = 6 * 3_600_000;

export interface TrendPoint {
	/** In milliseconds since 1970. */
	readonly at: number;
	/** `null` starts a gap, which lasts until the next point. */
	readonly value: number | null;
}

/** A histogram as it was read, to which the next read is compared. */
export interface Baseline {
	readonly at: number;
	/** Of the process: its counters begin at 0. */
	readonly startedAt: number | undefined;
	readonly buckets: readonly { readonly bound: number; readonly count: number }[];
}

export interface MemberTrend {
	/** `id` and `name` are empty if they are not known. */
	readonly id: string;
	readonly name: string;
	readonly endpoint: string;
	/** Oldest first. */
	readonly lines: Readonly<Record<Figure, readonly TrendPoint[]>>;
	readonly baselines: Readonly<Partial<Record<Figure, Baseline>>>;
}

/** The figures of the members over time. */
export interface Trends {
	/** The end of the time axis: when a point was last due. */
	readonly at: number;
	/** Those that have responded at least once. */
	readonly members: readonly MemberTrend[];
}
