import type { Baseline } from '../../app/states/state-options.ts';

/** The earlier state that the user has chosen for a cluster, by its key. It holds until the window closes. */
export const chosenBaselines = new Map<string, Baseline>();
