import * as v from 'valibot';
import { flag, text, texts, type Infer } from '../../base/schema.ts';
import { stepShape } from './action-shape.ts';
import { impacts } from '../impact.ts';
import { layers } from '../layer.ts';
import { anchorShape, locationShape } from './place-shape.ts';

/** An explanation as stored in the report. */
export type FoundCause = Infer<typeof causeShape>;
export const causeShape = v.object({
	cause: text,
	/** What is wrong, whichever source shows it. Missing if `identifyFault` gets it from `cause`. */
	fault: v.exactOptional(text),
	title: text,
	/** Completes the sentence "Writes fail because …": no capital letter, no full stop. */
	because: text,
	/** Sentences, each with a fact that supports the cause. */
	evidence: texts,
	/** All steps as one text. */
	action: text,
	/** Missing in runs that earlier releases stored. */
	steps: v.exactOptional(v.array(stepShape)),
	impact: v.picklist(impacts),
	/** Of causes with equal impact, that in the lowest layer is first. Default: `etcd`. */
	layer: v.exactOptional(v.picklist(layers)),
	/** It leaves a workload without a ready pod. Of causes of applications, these are first. */
	stopsWorkload: v.exactOptional(v.literal(true)),
	/** IDs of the causes that lead to this one, and so come before it. */
	after: v.exactOptional(texts),
	/** What fails, as the start of the first sentence: "The API server on cp3 is down", "15 Deployments cannot start". */
	effect: v.exactOptional(text),
	/** It cannot wait, although its impact could. */
	isUrgent: v.exactOptional(flag),
	/** Completes "act now if …", for a fault that matters only to clients that Quorum cannot see. */
	urgentIf: v.exactOptional(text),
	/** The setting in a file that controls it. */
	anchor: v.exactOptional(anchorShape),
	/** Missing in runs that earlier releases stored. */
	certainty: v.exactOptional(v.picklist(['proved', 'likely', 'open'])),
	/** Only earlier releases could store it. */
	verify: v.exactOptional(text),
	/** Names only the part that failed: another cause that explains the same findings is preferred. */
	isFallback: flag,
	/** The details on which its steps depend are not read yet, so its one step only says so. */
	isUnconfirmed: v.exactOptional(v.literal(true)),
	/** Findings that this cause explains, by `findingKey`. */
	explains: texts,
	location: v.exactOptional(locationShape),
});
