/** Something that happened to a cluster while it was watched. Times are in milliseconds since 1970. */
export interface TimelineEntry {
	readonly kind: 'outage' | 'restart' | 'election' | 'alarm' | 'plan';
	readonly at: number;
	/** Missing while it lasts, and for what has no duration. */
	readonly endedAt?: number;
	readonly text: string;
}

/** What the states of a cluster show when they are compared with each other. */
export interface Course {
	/** Oldest first. */
	readonly timeline: readonly TimelineEntry[];
}
