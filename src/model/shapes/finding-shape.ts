import * as v from 'valibot';
import { flag, moment, number, text, texts, textsByName, type Infer } from '../../base/schema.ts';
import { isObject } from '../../base/shapes.ts';
import type { CheckId } from '../check-ids.ts';
import { fixShape } from '../fix.ts';
import { anchorShape, locationShape, subjectShape } from './place-shape.ts';
import { severities } from '../severity.ts';

/** The values behind a message, as JSON. They tell apart the problems of one subject, so they must not be measurements. */
export type ProblemData = Readonly<Record<string, string | number | boolean | readonly string[] | undefined>>;

const severity = v.picklist(severities);

/** A change to the configuration, in terms of the cluster: only `config` knows the files. */
export type Proposal = Infer<typeof proposal>;
const proposal = v.object({
	component: text,
	/** Names of the members concerned. */
	members: texts,
	/** By flag, without dashes. */
	flags: v.exactOptional(textsByName),
	/** Flags to remove. */
	remove: v.exactOptional(texts),
	/** A file in which this flag has a number in this range needs no change. */
	accepted: v.exactOptional(v.object({ flag: text, min: number, max: v.exactOptional(number) })),
	/** The members run with one of `flags`, so a file that lacks it may not be the one that sets it. */
	isSet: v.exactOptional(flag),
	/** The etcd versions that the members run, if `flags` depend on them. */
	running: v.exactOptional(texts),
	/** Replaces the version `from` in the image. */
	version: v.exactOptional(v.object({ from: text, to: text })),
});

/** Any ID, because other versions have other checks. */
export const checkIdShape = v.custom<CheckId>(id => typeof id === 'string');

/** The changed lines of the first file, and all files that change in the same way. */
export type ShownChange = Infer<typeof shownChange>;
const shownChange = v.object({ removed: texts, added: texts, files: texts });

export interface Problem<Data extends ProblemData = ProblemData> extends Infer<typeof problem> {
	readonly data?: Data;
}
const problem = v.object({
	message: text,
	subject: subjectShape,
	/** For causes and views, which never read the message. */
	data: v.exactOptional(v.custom<ProblemData>(isObject)),
	anchor: v.exactOptional(anchorShape),
	/** The place in a file that controls it, if found. Set by a check only for a file of a host. */
	location: v.exactOptional(locationShape),
	/** What to do about this problem, if the remedy of the check does not fit. */
	remedy: v.exactOptional(text),
	/** Overrides the severity of the check. */
	severity: v.exactOptional(severity),
	/** The fault is over, so others of its severity come first. */
	hasEnded: v.exactOptional(v.literal(true)),
	/** An automatic fix for the file, if there is a clear one. */
	fix: v.exactOptional(fixShape),
	/** Settings that fix it, for the files of all members concerned. */
	proposal: v.exactOptional(proposal),
	/** ID of the other member involved, such as the peer that is not connected. */
	peerId: v.exactOptional(text),
	/** Names of the pods concerned, if the subject is their workload. */
	pods: v.exactOptional(v.array(text)),
});

export type Finding = Infer<typeof findingShape>;
export const findingShape = v.object({
	...problem.entries,
	/** In a stored run, it can be an ID that this version does not have. */
	check: checkIdShape,
	/** Unique in its report, and the same in every language. Missing in runs that earlier releases stored. */
	key: v.exactOptional(text),
	title: text,
	remedy: text,
	severity,
	/** What `proposal` changes in the files, if they were found. */
	change: v.exactOptional(shownChange),
	/** The files that already have `proposal`. The finding then says so, and how to apply them; these are its former texts. */
	notApplied: v.exactOptional(v.object({ files: texts, message: text, remedy: text })),
	/** Set for a possible improvement that never causes an outage. */
	isHygiene: v.exactOptional(v.literal(true)),
	/** Time of the first run that had it without interruption; the time of this run if it is new. Missing if not known. */
	firstSeenAt: v.exactOptional(moment),
	/** Set if it is more severe than in the run before. */
	previousSeverity: v.exactOptional(severity),
	/** Only earlier releases could store it. */
	formerCheck: v.exactOptional(text),
});
