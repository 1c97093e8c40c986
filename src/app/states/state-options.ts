import type { ClusterSettings } from '../../model/states/kept-state.ts';
import type { LeadSource } from '../leads/lead-source.ts';
import type { StateReader } from './state-reader.ts';
import type { ReadAt } from './state-source.ts';

/** An earlier state from a file that the user has named. */
export interface Baseline extends ClusterSettings {
	readonly path: string;
}

/** Where the earlier state of a run comes from. */
export interface StateOptions {
	readonly baseline?: Baseline | undefined;
	/** Without a baseline, compare with the states that are stored on this machine. */
	readonly usesKept: boolean;
	readonly readAt?: ReadAt;
	/** A caller that judges again and again keeps it, so that the stored states are read once. */
	readonly reader?: StateReader;
}

/** A state with the sources that can say what a difference in it means. */
export interface TakenState extends ClusterSettings {
	readonly sources: readonly LeadSource[];
}
