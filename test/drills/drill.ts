import type { Chore } from './chores.ts';
import type { Login } from './machines.ts';
import type { Random } from './random.ts';

export type TargetKind =
	| 'setting'
	| 'default'
	| 'unit'
	| 'file'
	| 'data'
	| 'certificate'
	| 'volume'
	| 'pod'
	| 'port'
	| 'network'
	| 'service'
	| 'object';

export interface Host {
	readonly name: string;
	readonly address: string;
	/** Runs a shell script as root, without ssh. Fails with its first command that fails. */
	run(script: string, input?: string): Promise<string>;
}

/** What a change has done to one host. */
export interface Applied {
	/** Names, paths and values by which a report can point at it. */
	readonly words?: readonly string[];
	/** The line that it changed, as `PATH:LINE`. */
	readonly line?: string;
	undo(): Promise<unknown>;
}

export interface Target {
	readonly kind: TargetKind;
	/** The same in each lab that has this target. */
	readonly name: string;
	/** It exists once in the cluster, so that a change has no scope. */
	readonly isShared?: boolean;
	/** Those that have it. Default: all. */
	readonly hosts?: readonly Host[];
	readonly changes: Readonly<Record<string, (host: Host) => Promise<Applied>>>;
}

/** The right answer of a drill, or one of its harmless changes. */
export interface Change {
	readonly kind: TargetKind;
	readonly target: string;
	readonly change: string;
	readonly hosts: readonly string[];
	readonly words: readonly string[];
	readonly lines: readonly string[];
}

export interface CanaryFailure {
	readonly canary: string;
	readonly host?: string;
	/** Canaries of a later stage run only if all earlier ones pass. Default: 0. */
	readonly stage?: number;
}

/** One run of `quorum fix`. */
export interface Fixed {
	readonly output: string;
	/** It has started a plan. */
	readonly hasChanged: boolean;
	readonly startedAt: number;
}

export interface Cure {
	/** `calm`: there was no fault, and nothing was changed. */
	readonly outcome: 'cured' | 'unchanged' | 'worse' | 'calm';
	/** From the start of `quorum fix` until it had ended and the canaries had decided. */
	readonly seconds: number;
	readonly output: string;
	readonly failures: readonly CanaryFailure[];
}

/** What one access has collected. */
export interface Evidence {
	readonly recording?: string;
	/** What Quorum printed in place of a report, as when the API server rejects its user. That is a miss. */
	readonly refusal?: string;
	/** By their paths: the output of other programs, or beside a recording, the manifests. */
	readonly files?: Readonly<Record<string, string>>;
}

/** Returns when it has happened or begun. What goes on ends with the lab. */
export type Activity = () => Promise<unknown>;

export interface Lab {
	/** How this cluster is set up, in a few words. */
	readonly shape: string;
	readonly hosts: readonly Host[];
	readonly harmless: readonly Change[];
	readonly activities: Readonly<Record<string, Activity>>;
	/** How often each kind of target is drawn, where that differs from `choose.ts`. */
	readonly weights?: Partial<Record<TargetKind, number>>;
	/** A change is a fault if a canary fails for longer than this. It covers a restart and an election. */
	readonly healingMs: number;
	/** The time for all canaries to pass after an undo. TCP, the kubelet and the controllers back off. */
	readonly cureMs: number;
	/** If a server is back since the last call, makes its clients try again now, and returns true. */
	endBackOff?(): Promise<boolean>;
	/** Over ssh. `quorum fix` later has the state that this diagnosis keeps. */
	recordHealthy(): Promise<string>;
	listChores(random: Random): Chore[];
	listTargets(): Promise<Target[]>;
	/** Uses no code of Quorum. */
	runCanaries(): Promise<CanaryFailure[]>;
	/** Those that must pass after the last undo, if all would take long. */
	readKeptData?(): Promise<CanaryFailure[]>;
	/** By access, the fullest last. A user logs in to one of `suspects`. */
	collect(suspects: readonly string[]): Promise<Record<string, Evidence>>;
	/** Runs `quorum fix --yes` over ssh, and approves its first guess. */
	fix(): Promise<Fixed>;
	close(): Promise<void>;
}

export type StartLab = (random: Random, login: Login) => Promise<Lab>;

/** All that is needed to score a drill again. */
export interface Drill {
	readonly name: string;
	readonly shape: string;
	/** The addresses of the hosts, by their names. */
	readonly hosts: Readonly<Record<string, string>>;
	readonly faults: readonly Change[];
	/** Set instead of faults. */
	readonly activity?: string;
	readonly harmless: readonly Change[];
	/** Changes that broke nothing, and were undone before the fault. */
	readonly undone: readonly Change[];
	/** The canaries that failed both before and after the diagnoses. */
	readonly failures: readonly CanaryFailure[];
	/** Whether each member had the kept data after the faults were undone. */
	readonly isCuredByUndo: boolean;
	/** The machine of the lab was overloaded during the diagnoses. */
	readonly isShortOfCpu?: boolean;
	readonly evidence: Readonly<Record<string, Evidence>>;
	/** The recording of the healthy lab, and the names of the chores since then. Older drills have neither. */
	readonly earlier?: string;
	readonly chores?: readonly string[];
	/** Only with `--cure`. */
	readonly cure?: Cure;
}
