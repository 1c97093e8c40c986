import type { CheckId } from './check-ids.ts';
import type { DocumentId, FactName } from './facts.ts';
import type { Fix } from './fix.ts';
import type { YamlPath } from './yaml-path.ts';

export type { YamlPath } from './yaml-path.ts';

/** As printed on the command line and in SARIF. */
export type Severity = 'error' | 'warning' | 'info';

/** Most urgent first. */
export const severities: readonly Severity[] = ['error', 'warning', 'info'];

/** What a problem is about. A file is identified by its document. */
export type Subject =
	| { readonly kind: 'cluster' }
	| { readonly kind: 'member'; readonly id?: string; readonly name?: string; readonly endpoint: string }
	| { readonly kind: 'file'; readonly document: DocumentId }
	| {
			readonly kind: 'object';
			readonly apiVersion: string;
			readonly kindName: string;
			readonly namespace?: string;
			readonly name: string;
	  };

/** Where a problem can be fixed, in terms of the cluster: never a file or line. */
export type Anchor =
	| {
			readonly kind: 'flag';
			readonly component: string;
			/** In order of preference: the first flag that the file sets is used. */
			readonly flags: readonly string[];
			/** Name of the member; if missing, the flag is searched in any file of the component. */
			readonly member?: string;
			/** Set if only one file is meant. */
			readonly document?: DocumentId;
	  }
	| { readonly kind: 'image'; readonly component: string; readonly member?: string }
	| {
			readonly kind: 'field';
			readonly document: DocumentId;
			readonly path: YamlPath;
			readonly part: 'key' | 'value';
			readonly occurrence?: number;
	  }
	/** A field of a Kubernetes object, in a file that describes it. */
	| {
			readonly kind: 'object-field';
			/** API group; empty for the core group. */
			readonly group: string;
			readonly kindName: string;
			readonly namespace?: string;
			readonly name: string;
			readonly path: YamlPath;
	  }
	/** A YAML error; `index` refers to the errors of the document. */
	| { readonly kind: 'syntax'; readonly document: DocumentId; readonly index: number };

/** The values behind a message, as JSON. They tell apart the problems of one subject, so they must not be measurements. */
export type ProblemData = Readonly<Record<string, string | number | boolean | readonly string[] | undefined>>;

export interface Problem<Data extends ProblemData = ProblemData> {
	readonly message: string;
	readonly subject: Subject;
	/** For causes and views, which never read the message. */
	readonly data?: Data;
	readonly anchor?: Anchor;
	/** The place in a file that controls it, if found. Set by a check only for a file of a host. */
	readonly location?: Location;
	/** What to do about this problem, if the remedy of the check does not fit. */
	readonly remedy?: string;
	/** Overrides the severity of the check. */
	readonly severity?: Severity;
	/** An automatic fix for the file, if there is a clear one. */
	readonly fix?: Fix;
	/** Settings that fix it, for the files of all members concerned. */
	readonly proposal?: Proposal;
	/** ID of the other member involved, such as the peer that is not connected. */
	readonly peerId?: string;
	/** Names of the pods concerned, if the subject is their workload. */
	readonly pods?: readonly string[];
	/** The check for files that reported this problem in an earlier release. Comments and settings for it still apply. */
	readonly formerCheck?: string;
}

/** A change to the configuration, in terms of the cluster: only `config` knows the files. */
export interface Proposal {
	readonly component: string;
	/** Names of the members concerned. */
	readonly members: readonly string[];
	/** By flag, without dashes. */
	readonly flags?: Readonly<Record<string, string>>;
	/** Flags to remove. */
	readonly remove?: readonly string[];
	/** A file in which this flag has a number in this range needs no change. */
	readonly accepted?: { readonly flag: string; readonly min: number; readonly max?: number };
	/** The members run with one of `flags`, so a file that lacks it may not be the one that sets it. */
	readonly isSet?: boolean;
	/** The etcd versions that the members run, if `flags` depend on them. */
	readonly running?: readonly string[];
	/** Replaces the version `from` in the image. */
	readonly version?: { readonly from: string; readonly to: string };
}

/** Yielded by a check that could not judge everything. */
export interface Unknown {
	readonly unknown: string;
	readonly missing?: readonly FactName[];
}

/** Yielded by a check that does not apply here. */
export interface NotApplicable {
	readonly notApplicable: string;
}

export type Outcome<Data extends ProblemData = ProblemData> = Problem<Data> | Unknown | NotApplicable;

export interface Finding extends Problem {
	/** In a stored run, it can be an ID that this version does not have. */
	readonly check: CheckId;
	/** Unique in its report, and the same in every language. Missing in runs that earlier releases stored. */
	readonly key?: string;
	readonly title: string;
	/** Set for a possible improvement that never causes an outage. */
	readonly isHygiene?: true;
	readonly severity: Severity;
	readonly remedy: string;
	/** Time of the first run that had it without interruption; the time of this run if it is new. Missing if not known. */
	readonly firstSeenAt?: number;
	/** Set if it is more severe than in the run before. */
	readonly previousSeverity?: Severity;
	/** What `proposal` changes in the files, if they were found. */
	readonly change?: ShownChange;
	/** The files that already have `proposal`. The finding then says so, and how to apply them; these are its former texts. */
	readonly notApplied?: { readonly files: readonly string[]; readonly message: string; readonly remedy: string };
}

/** The changed lines of the first file, and all files that change in the same way. */
export interface ShownChange {
	readonly removed: readonly string[];
	readonly added: readonly string[];
	readonly files: readonly string[];
}

/** Identifies a finding in its report. In a run of an earlier release, the causes refer to findings by their message. */
export function findingKey({ key, check, message, notApplied }: Finding): string {
	return key ?? `${check} ${notApplied?.message ?? message}`;
}

/** Lines and columns are 1-based, the end exclusive, columns in UTF-16 units. */
export interface Location {
	readonly file: string;
	readonly line: number;
	readonly column: number;
	readonly endLine: number;
	readonly endColumn: number;
}

export type Verdict =
	/** `reason` is what could not be checked in addition. */
	| { readonly kind: 'failed'; readonly findings: readonly Finding[]; readonly reason?: string }
	| { readonly kind: 'passed' }
	| { readonly kind: 'notApplicable'; readonly reason: string }
	| {
			readonly kind: 'unknown';
			readonly missing: readonly FactName[];
			readonly reason: string;
			/** It needs deeper access than the user chose, so it says nothing against the run. */
			readonly isBeyondAccess?: true;
	  };
