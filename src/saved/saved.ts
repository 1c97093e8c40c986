import type { OpenError } from '../logs/open-error.ts';
import type { KubeObject } from '../model/kubernetes.ts';

/** Where something was read. `file` can lead into an archive. */
export interface Origin {
	readonly file: string;
	/** From 1. */
	readonly line: number;
}

export interface SavedObject {
	/** As it was saved, but without `null`. Secrets are removed when it becomes a fact. */
	readonly object: KubeObject;
	/**
	 * Set if `object` is parsed only when it is read: the object without its bulk, such as the data of a ConfigMap. It has at
	 * least the kind and the metadata, so prefer `brief ?? object` to sort or count objects.
	 */
	readonly brief?: KubeObject;
	/** Set if the text shows ages but no date: the object with its times, counted back from `now`. */
	readonly at?: (now: number) => KubeObject;
	readonly origin: Origin;
	/** `described`, `row`: rebuilt from `kubectl describe` or a table, so a missing field proves nothing. */
	readonly detail: 'whole' | 'described' | 'row';
}

const details: readonly SavedObject['detail'][] = ['row', 'described', 'whole'];

/** Positive if `a` shows more of its object. */
export function compareDetail(a: Pick<SavedObject, 'detail'>, b: Pick<SavedObject, 'detail'>): number {
	return details.indexOf(a.detail) - details.indexOf(b.detail);
}

/** All objects of a kind were saved, so one that is not among them did not exist. */
export interface SavedListing {
	/** Empty for the core group. */
	readonly group: string;
	readonly kind: string;
	/** Undefined for all namespaces, and for kinds that have none. */
	readonly namespace: string | undefined;
}

/** Who wrote a log, as far as its path or the text around it says. */
export interface LogOwner {
	readonly node?: string;
	/** A service of the node, such as `kubelet`. */
	readonly unit?: string;
	readonly namespace?: string;
	readonly pod?: string;
	readonly container?: string;
	/** Of a run that has ended. */
	readonly isPrevious?: true;
}

/** A text that is read only if it is needed: a file, or a part of one. */
export interface SavedText {
	readonly origin: Origin;
	/** In batches, with limited memory. */
	lines(signal: AbortSignal): AsyncIterable<readonly string[]>;
}

export interface SavedLog extends SavedText {
	readonly owner: LogOwner;
	/** The pod of a log that has no owner because no cause of objects would read it, as in `LogDigest.pod`. */
	readonly writer?: string;
}

/** Output about a machine or about etcd, such as that of `systemctl status`, `df`, etcdctl or `/metrics`. */
export interface SavedOutput extends SavedText {
	readonly node: string | undefined;
	/** The command that printed it, if the prompt or the layout names it. */
	readonly command: string | undefined;
}

/** A file of a machine, such as a manifest. */
export interface SavedFile extends SavedText {
	readonly node: string | undefined;
	/** On the machine. */
	readonly path: string;
}

/** What readers found in a bundle or a transcript. Readers only collect; nothing here is judged. */
export interface Saved {
	readonly objects: readonly SavedObject[];
	readonly listings: readonly SavedListing[];
	readonly logs: readonly SavedLog[];
	readonly outputs: readonly SavedOutput[];
	readonly files: readonly SavedFile[];
	/** The bundle's own stamp of its collection, in milliseconds since 1970. */
	readonly collectedAt: number | undefined;
	/** Why files or parts were not read. */
	readonly skipped: readonly string[];
	/** Where a transcript shows trouble that only a rule of logs can explain. */
	readonly troubles: readonly SavedTrouble[];
	/** The outputs whose fault a later command has ended. */
	readonly ended: readonly Origin[];
	/** Each text without objects once more as a whole: with its prompts, and without the `ended` outputs. */
	readonly wholeTexts: readonly SavedText[];
}

export interface SavedTrouble extends OpenError {
	/** If the line is an event. Another file can show that its object works. */
	readonly event?: KubeObject | undefined;
}

export function joinSaved(parts: readonly Partial<Saved>[]): Saved {
	const stamps = parts.flatMap(({ collectedAt }) => collectedAt ?? []);
	return {
		objects: parts.flatMap(({ objects = [] }) => objects),
		listings: parts.flatMap(({ listings = [] }) => listings),
		logs: parts.flatMap(({ logs = [] }) => logs),
		outputs: parts.flatMap(({ outputs = [] }) => outputs),
		files: parts.flatMap(({ files = [] }) => files),
		collectedAt: stamps.length > 0 ? Math.max(...stamps) : undefined,
		skipped: parts.flatMap(({ skipped = [] }) => skipped),
		troubles: parts.flatMap(({ troubles = [] }) => troubles),
		ended: parts.flatMap(({ ended = [] }) => ended),
		wholeTexts: parts.flatMap(({ wholeTexts = [] }) => wholeTexts),
	};
}
