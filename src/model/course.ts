import type { ActionStep } from './action.ts';
import type { FoundCause } from './cause.ts';
import type { StateGroup } from './states/kept-state.ts';

/** When something happened, in milliseconds since 1970. */
export interface Moment {
	readonly at: number;
	/** Set if it was only found at `at`: it happened between the two. 0 if nothing earlier is known. */
	readonly after?: number;
}

export interface Period {
	readonly start: Moment;
	readonly end: Moment;
}

/** Something that happened to a cluster. `fault`: a cause that does not stop the cluster. `gap`: it was not watched. */
export interface TimelineEntry extends Moment {
	readonly kind: 'outage' | 'fault' | 'restart' | 'election' | 'alarm' | 'plan' | 'change' | 'gap';
	readonly text: string;
	/** Missing while it lasts, and for what has no duration. */
	readonly end?: Moment | undefined;
}

export interface ChangeEntry extends TimelineEntry {
	/** Equal for the same change from a poll and from a comparison with a stored state. */
	readonly id: string;
	/** The `subjectKey` of the object, if it was deleted. */
	readonly deleted?: string | undefined;
}

/** A plan as its journal shows it. */
export interface PlanRun {
	readonly title: string;
	readonly startedAt: number;
	/** The time of the last line of the journal. */
	readonly writtenAt: number;
	readonly state: 'running' | 'completed' | 'failed' | 'cancelled' | 'interrupted';
	readonly changesCluster: boolean;
}

/** A step that a card has shown, and whose result can be seen. */
export interface WatchedStep {
	readonly step: ActionStep;
	readonly shownAt: number;
	/** Its result was seen to be missing. A result that was always there is not that of the step. */
	readonly wasOpen: boolean;
	readonly doneAt?: number | undefined;
	/** Its position among the newest steps, if those still have it although it is done. */
	readonly tickedIndex?: number | undefined;
	/** Whether the newest steps have it. */
	readonly isListed: boolean;
	/** What was seen, if the step asked for something else. */
	readonly note?: string | undefined;
}

export interface TroubleCause extends Pick<FoundCause, 'cause' | 'because' | 'evidence' | 'impact' | 'certainty'> {
	/** Its words in the timeline. */
	readonly text: string;
	/** How the timeline shows it. Not at all if it is load, which comes and goes too often. */
	readonly entry: 'fault' | 'outage' | undefined;
}

/** What one card is about. Its cause can change while it is repaired. */
export interface Trouble {
	/** The ID of its card. */
	readonly id: string;
	/** The ID of its newest cause, or of its check if it has no cause. */
	readonly source: string;
	/** For when it is resolved: that of the cause whose steps were followed, not of a rest such as "alarm is still active". */
	readonly title: string;
	/** Its cause for the timeline: that of its card, until a repair begins. */
	readonly cause: TroubleCause | undefined;
	/** The findings that define it: their checks by their keys. */
	readonly signs: ReadonlyMap<string, string>;
	/** All signs can also follow from other faults. */
	readonly hasOnlySymptoms: boolean;
	/** The keys of the Kubernetes objects that its findings are about. */
	readonly objects: readonly string[];
	/** The names of the nodes that its cause is about. */
	readonly nodes: readonly string[];
	readonly start: Moment;
	/** Earlier than that of the course while its checks cannot run. */
	readonly seenAt: number;
	readonly steps: readonly WatchedStep[];
}

export interface ResolvedTrouble extends Trouble, Period {}

export interface Outage {
	readonly start: Moment;
	readonly text: string;
	/** What has failed, and was not seen to work again. */
	readonly failed: readonly ('reads' | 'writes' | 'api-server')[];
	/** When it was last seen to fail. */
	readonly seenAt: number;
	readonly isReported: boolean;
}

/** What is remembered of a member, or of a pod of the control plane, to see what changes. */
export interface ProcessMemory {
	/** Values of which each changes only at a restart, by their source. A number is a time. */
	readonly marks: Readonly<Record<string, string | number | undefined>>;
	readonly restartedAt?: number | undefined;
	/** The marks that have shown that restart. */
	readonly restartShownBy?: readonly string[];
	readonly sizeBytes?: number | undefined;
	readonly shrunkAt?: number | undefined;
	readonly quotaBytes?: number | undefined;
	readonly quotaRaisedAt?: number | undefined;
	readonly certificate?: string | undefined;
	readonly renewedAt?: number | undefined;
}

/** A value, and when it was last seen. */
export interface Seen<T> {
	readonly value: T;
	readonly at: number;
}

export interface Leader {
	readonly id: string | undefined;
	readonly name: string;
	readonly term: number | undefined;
}

export interface CourseMemory {
	readonly clusterId: string;
	/** In the last member list; 0 if there was none. */
	readonly voters: number;
	/** A later sighting than this follows a gap. */
	readonly dueAt: number;
	/** When each check last had all its data. */
	readonly judgedAt: ReadonlyMap<string, number>;
	/** By name. */
	readonly processes: ReadonlyMap<string, ProcessMemory>;
	/** The last reading of each group, by its name. */
	readonly groups: ReadonlyMap<string, StateGroup>;
	readonly leader: Seen<Leader> | undefined;
	readonly alarms: Seen<readonly string[]> | undefined;
	readonly workedAt: Readonly<Partial<Record<Outage['failed'][number], number>>>;
	/** The end of the last outage that was reported. */
	readonly reportedUntil: number | undefined;
}

/** What the states of a cluster show when they are compared with each other. */
export interface Course {
	/** Grows when anything changes that a view shows. */
	readonly revision: number;
	readonly firstSeenAt: number;
	readonly seenAt: number;
	/** What has ended or has no duration, oldest first. */
	readonly timeline: readonly TimelineEntry[];
	readonly plans: readonly PlanRun[];
	/** What people have changed, oldest first. */
	readonly changes: readonly ChangeEntry[];
	readonly troubles: readonly Trouble[];
	/** Those of the last minutes, newest first. */
	readonly resolved: readonly ResolvedTrouble[];
	readonly outage: Outage | undefined;
	/** The outage or the last cause that has just ended. */
	readonly recovery: Period | undefined;
	/** The last outage that deserves a notification: the same object until there is another one. */
	readonly notice: Pick<Outage, 'start' | 'text'> | undefined;
	readonly memory: CourseMemory;
}
