import type { ActionStep, Step } from './action.ts';
import type { Anchor, Location } from './finding.ts';
import type { Layer } from './layer.ts';

/**
 * Effect of a cause on the cluster, worst first: no reads and writes; no writes; the API server fails although etcd
 * works; applications fail although the control plane works; fewer failures are tolerated; requests are slow.
 */
export const impacts = ['outage', 'writes', 'api-server', 'workloads', 'redundancy', 'load'] as const;
export type Impact = (typeof impacts)[number];

/** Why something is wrong, and what to do first. */
export interface Explanation<S extends Step = Step> {
	/** Completes the sentence "Writes fail because …": no capital letter, no full stop. */
	readonly because: string;
	/** Sentences, each with a fact that supports the cause. */
	readonly evidence: readonly string[];
	/** The steps that cure it, in order. */
	readonly action: readonly S[];
	readonly impact: Impact;
	/** Of causes with equal impact, that in the lowest layer is first. Default: `etcd`. */
	readonly layer?: Layer;
	/** What fails, as the start of the first sentence: "The API server on cp3 is down", "15 Deployments cannot start". */
	readonly effect?: string;
	/** Completes "act now if …", for a fault that matters only to clients that Quorum cannot see. */
	readonly urgentIf?: string;
	/** The setting in a file that controls it. */
	readonly anchor?: Anchor;
	/** The observation that would prove this cause; set if the facts also allow another one. */
	readonly verify?: string;
	/** The evidence is weak here, so that other causes are preferred. Default: as for its cause. */
	readonly isFallback?: boolean;
}

/** An explanation as stored in the report. */
export interface FoundCause extends Omit<Explanation, 'action'> {
	/** All steps as one text. */
	readonly action: string;
	/** Missing in runs that earlier releases stored. */
	readonly steps?: readonly ActionStep[];
	readonly cause: string;
	readonly title: string;
	/** Names only the part that failed: another cause that explains the same findings is preferred. */
	readonly isFallback: boolean;
	/** Findings that this cause explains, by `findingKey`. */
	readonly explains: readonly string[];
	readonly location?: Location;
}

/** What works now, as far as a run can see without writing. */
export interface ClusterState {
	readonly reads: 'work' | 'fail' | 'unknown';
	/** `none`: the revision did not change in the window, and there is no sign that writes would fail. */
	readonly writes: 'work' | 'fail' | 'none' | 'unknown';
	/** Length of the window in which `writes` was observed. */
	readonly windowMs: number;
	/** Voters in the member list. */
	readonly members: number;
	readonly healthy: number;
	/** Voters that were not queried; missing if none. */
	readonly notQueried?: number;
	/** Voters that can still fail; missing if some were not queried or denied access. */
	readonly tolerates?: number;
}

export interface KubernetesState {
	readonly isReady: boolean;
	/** Missing if the nodes could not be listed. */
	readonly nodes?: number;
	readonly readyNodes?: number;
	/** Missing unless an etcd pod has dropped out. */
	readonly etcdPods?: { readonly all: number; readonly ready: number };
	/** Deployments and StatefulSets that should run and have no ready pod; missing if there is none. */
	readonly unreadyWorkloads?: number;
}
