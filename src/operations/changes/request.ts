import type { Run } from '../../app/diagnosis.ts';
import type { NodeChoice } from '../../app/nodes/node-choice.ts';
import type { Change } from '../../model/changes/change.ts';
import type { FoundCause } from '../../model/cause.ts';
import type { Guess } from '../../model/states/suspect-change.ts';
import type { SshHost } from '../../net/ssh/ssh-host.ts';
import type { FileDiff, Plan, Step } from '../plan.ts';

/** The text that a user has saved for a file of a host. */
export interface TextChange {
	readonly kind: 'write-file';
	/** The name of the host in the report. */
	readonly host: string;
	readonly path: string;
	/** The real file that the user has edited, with its secrets. It is never stored. Undefined for a new file. */
	readonly original: string | undefined;
	/** Its secrets can be placeholders. */
	readonly text: string;
	/** For a file that only a flag names: the component that reads it. */
	readonly component?: string;
}

export interface ChangeRequest {
	readonly changes: readonly (Change | TextChange)[];
	/** The cause that the changes are to cure. Missing for an edit by the user. */
	readonly cause?: FoundCause;
	/** In place of a cause: the change of someone else that these put back. */
	readonly guess?: Guess;
}

/** The live cluster, with the ways in which the user has let Quorum reach it. */
export interface ChangeTarget {
	/** Name of the connection or context; empty if it has none. */
	readonly name: string;
	readonly isProduction: boolean;
	readonly nodes?: NodeChoice;
	readonly through?: { readonly file?: string; readonly context?: string };
	/** Time limit per member and host in a diagnosis. */
	readonly timeoutMs?: number;
}

export interface ChangeContext {
	readonly planId: string;
	readonly target: ChangeTarget;
	/** The diagnosis of the target from which the plan starts. */
	readonly run: Run;
	readonly signal: AbortSignal;
}

/** A change that stays only if the diagnosis between `steps` and `keep` shows nothing worse. */
export interface Trial {
	/** They make the change and wait for its result. Each one that changes something has `putBack`. */
	readonly steps: readonly Step[];
	/** They tell the hosts to keep the change. */
	readonly keep: readonly Step[];
}

export interface PreparedChanges {
	/** One after the other. */
	readonly trials: readonly Trial[];
	readonly hosts: readonly SshHost[];
	readonly diffs: readonly FileDiff[];
	/** What is interrupted, and where the old state is kept. */
	readonly notes: readonly string[];
	/** What gets less safe. An approval in advance does not cover a plan with one. */
	readonly warnings?: readonly string[];
	/** Keys, history or pods that can go for good. */
	readonly losses?: readonly string[];
	/** One of the warnings is about security. */
	readonly lowersSecurity?: boolean;
	readonly ofUndo?: Plan['ofUndo'];
}
