import type { DocumentId } from './values.ts';

/** A log of etcd or of a Kubernetes component, grouped by message. */
export interface LogDigest {
	/** The path as the user named it; `-` for standard input. */
	readonly document: DocumentId;
	readonly lines: number;
	/** Number of lines that are not in a log format of etcd or Kubernetes. */
	readonly foreign: number;
	/** Why the rest of the log could not be read. */
	readonly unread?: string;
	/** Such as `kubelet`, `k3s`, `kubeadm` or `capi`: from the prompt, the journal, the path or the content. */
	readonly program?: string;
	/** How the last run ended; missing if the text shows no end. */
	readonly ending?: 'error' | 'signal' | 'success';
	/** The text has a sign that the program runs, and no later start or end. */
	readonly isRunning?: true;
	/** The last errors since the last successful start, oldest first. */
	readonly lastErrors?: readonly LogMessage[];
	/** The last messages in order, also those of unknown format, after the last of each earlier kind of problem. */
	readonly tail?: readonly LogMessage[];
	/** ID of the member that wrote the log, if it is in a line. */
	readonly memberId?: string;
	/** `--initial-cluster` of the last start, if it is in the log: names and peer URLs. */
	readonly initialCluster?: string;
	/** Milliseconds since 1970. */
	readonly first?: number;
	readonly last?: number;
	/** Known messages, by the table of log lines. */
	readonly groups: readonly LogGroup[];
	/** Errors that are not in the table, most frequent first. */
	readonly otherErrors: readonly LogGroup[];
	/** Errors that are not in the table and that a component retries, unless the log shows that they are over. */
	readonly retriedErrors?: readonly LogGroup[];
	readonly defragmented?: { readonly sizeBytes: number; readonly inUseBytes: number };
	/** Hashes of the data at the last compactions: they must be equal for all members. */
	readonly compactions: readonly { readonly revision: number; readonly hash: string }[];
}

/** A message without prefix and secrets. It stands for the `count` messages up to it that differ only in numbers. */
export interface LogMessage {
	/** With its error and other fields. */
	readonly text: string;
	/** `warn` includes errors that the program retries. `fatal`: the program ended with it. */
	readonly level: 'info' | 'warn' | 'error' | 'fatal';
	readonly count: number;
	/** From 1. */
	readonly lineNumber: number;
	readonly time?: number;
	/** Missing if the line does not name its program. */
	readonly program?: string;
	/** `start`: a process starts. `ready`: it has started. */
	readonly phase?: 'start' | 'ready';
	/** `line` of the group that counts it. */
	readonly group?: string;
	/** The program started successfully after it. */
	readonly isBeforeStart?: true;
}

/** The last lines of a log that the user named, without secrets. */
export interface LogTail {
	readonly document: DocumentId;
	readonly lines: readonly string[];
}

export interface LogGroup {
	/** ID of the message in the table; for other errors their text. */
	readonly line: string;
	/** The last such line in full, if `line` has placeholders. */
	readonly text?: string;
	readonly count: number;
	/** Number of the first such line, from 1. */
	readonly lineNumber: number;
	readonly first?: number;
	readonly last?: number;
	readonly longestMs?: number;
	/** Whether a process ended with this line. */
	readonly isFatal?: true;
	/** Whether a process started successfully after the last of these lines. */
	readonly isBeforeStart?: true;
	/** Values of the fields that identify the subject, most frequent first. */
	readonly details: readonly { readonly field: string; readonly value: string; readonly count: number }[];
}
