/** The figures of one member at one time. A value that was not measured is missing. */
export interface TrendPoint {
	readonly at: number;
	readonly dbSizeBytes?: number | undefined;
}

/** The figures of the members over time, oldest first, by member ID. */
export type Trends = ReadonlyMap<string, readonly TrendPoint[]>;
