import type { Step } from './action.ts';
import type { FoundCause } from './shapes/cause-shape.ts';

export type { FoundCause } from './shapes/cause-shape.ts';
export { impacts, type Impact } from './impact.ts';
export type { ClusterState, KubernetesState } from './shapes/state-shape.ts';

/** The fields that the engine adds or converts when it stores an explanation. */
type SetByEngine =
	| 'cause'
	| 'fault'
	| 'title'
	| 'action'
	| 'steps'
	| 'isFallback'
	| 'isUnconfirmed'
	| 'explains'
	| 'location'
	| 'after'
	| 'certainty'
	| 'verify'
	| 'stopsWorkload';

/** Why something is wrong, and what to do first. */
export interface Explanation<S extends Step = Step> extends Omit<FoundCause, SetByEngine> {
	/** The steps that cure it, in order. */
	readonly action: readonly S[];
	/** The evidence is weak here, so that other causes are preferred. Default: as for its cause. */
	readonly isFallback?: boolean;
}
