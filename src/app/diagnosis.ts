import type { Check, CheckSettings } from '../engine/check.ts';
import type { Collected } from '../engine/collect.ts';
import type { Report } from '../engine/report.ts';
import type { ComponentSpec, Facts } from '../model/facts.ts';
import type { SuspectChange } from '../model/states/suspect-change.ts';
import type { KeptRun } from '../report/kept-run.ts';
import type { CommandAccess } from './command-writer.ts';
import type { StateOptions, TakenState } from './states/state-options.ts';

export interface DiagnoseOptions {
	/** Time limit per member in milliseconds, without the metrics window. */
	readonly timeoutMs: number;
	readonly windowMs: number;
	readonly deep: boolean;
	readonly settings: CheckSettings;
	/** IDs of the checks to run; empty for all. */
	readonly only: readonly string[];
	/** Number of runs to keep per cluster on this machine. Without it, only states are kept, and with 0, nothing is. */
	readonly keepRuns?: number;
	/** Without it, a run takes no state, and knows no earlier one. */
	readonly states?: StateOptions | undefined;
	/** Space quota of the members that report none. */
	readonly quotaBytes?: number | undefined;
	/** Also read the logs of healthy etcd pods. */
	readonly withLogs?: boolean;
	/** For the commands in actions. */
	readonly access?: CommandAccess;
	readonly ownFiles?: OwnFiles | undefined;
}

/** The user's files. Only the other facts can show which of them belong to the cluster. */
export interface OwnFiles {
	/** The fact `manifests` without the files of other clusters. */
	specs(facts: Partial<Facts>): readonly ComponentSpec[];
	errors(facts: Partial<Facts>, settings: CheckSettings): Facts['fileErrors'];
}

/** Callbacks of the user interface. */
export interface Host {
	readonly signal: AbortSignal;
	/** Number of checks whose facts are complete, number of all checks, and the current step in words. */
	progress(done: number, all: number, step: string): void;
	bug(error: unknown): void;
	/** Gets the causes that are proved before the window ends. The run waits for it before it ends. */
	readonly showEarly?: ((run: Run) => Promise<void>) | undefined;
}

export interface Run {
	readonly collected: Collected;
	readonly report: Report;
	/** Those that apply to the facts. */
	readonly checks?: readonly Check[];
	/** How it was judged, to judge newer facts alike. */
	readonly options?: Pick<DiagnoseOptions, 'access' | 'ownFiles' | 'only' | 'quotaBytes' | 'states'>;
	/** Stored runs of the same cluster, oldest first. */
	readonly earlier?: readonly KeptRun[];
	/** What people have set in the cluster now. */
	readonly state?: TakenState;
	/** The changes among the leads that a comparison has shown, the most suspect first. */
	readonly changes?: readonly SuspectChange[];
}
