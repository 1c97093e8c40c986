import type { Collected } from '../../engine/collect.ts';
import type { PlanRun } from '../../model/course.ts';
import type { Run } from '../diagnosis.ts';

/** A cluster after a poll or a diagnosis. */
export interface Sighting {
	/** All facts that hold now, and their report. */
	readonly run: Run;
	/** Only the facts that were read just now: those of a poll, the metrics, other details, or changed lists. */
	readonly fresh: Collected;
	/** When they were read, in milliseconds since 1970. */
	readonly at: number;
	/** The plans that this machine has run on the cluster. Missing after a diagnosis. */
	readonly plans?: readonly PlanRun[];
}
