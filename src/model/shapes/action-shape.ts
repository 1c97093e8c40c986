import * as v from 'valibot';
import { flag, text, texts, type Infer } from '../../base/schema.ts';
import { changeShape } from '../changes/change.ts';
import { repairs } from '../repair.ts';

/**
 * `plan`: a plan of Quorum. `run`: commands. `start`, `stop`, `restart`: of etcd, in the way in which the host manages it.
 * `wait`: until the members vote. `manual`: needs a person's work or judgment.
 */
const stepKinds = ['plan', 'run', 'start', 'stop', 'restart', 'wait', 'manual'] as const;

/** The member that a step is about. */
export type StepMember = Infer<typeof member>;
const member = v.object({
	/** Its endpoint if the ID is not known. */
	id: text,
	name: text,
	/** The client URL, or the peer URL of a member that has none. */
	endpoint: text,
});

/** Whether a voter takes part in the quorum now. */
export type Vote = Infer<typeof voteShape>;
export const voteShape = v.object({
	...member.entries,
	state: v.picklist(['votes', 'down', 'unknown']),
	/** Its configuration has `--force-new-cluster`, so that a start removes all other members. */
	isForcing: v.exactOptional(v.literal(true)),
});

/**
 * What a cluster shows after a step, besides what its kind, its effect and its flags say. `of` is the ID of a member for `leader` and
 * `removed`, peer URLs for `listed`, a revision for `compacted`, and `kind/name` or `kind/namespace/name` for `ready`.
 */
export type StepResult = Infer<typeof result>;
const result = v.object({
	kind: v.picklist(['disarmed', 'defragmented', 'compacted', 'leader', 'removed', 'listed', 'ready']),
	of: v.exactOptional(text),
});

/** What is the same in a step before and after its commands are written for a connection. */
export type StepBase = Infer<typeof stepBase>;
const stepBase = v.object({
	kind: v.picklist(stepKinds),
	/** Imperative sentences. */
	text,
	/** What is lost or fails because of this step. */
	warning: v.optional(text),
	members: v.optional(v.array(member)),
	/** For `start` and `restart`: flags to set, as `--name=value`, and names of flags to remove. */
	setFlags: v.optional(texts),
	removeFlags: v.optional(texts),
	/** For `start` and `restart`: the minor version of etcd to run. */
	version: v.optional(text),
	/** Flags whose files the user replaces. */
	replaceFiles: v.optional(texts),
	/** What happens to the vote of `members`, one after the other: it pauses and then counts, it ends, or it returns. */
	effect: v.optional(v.picklist(['interrupts', 'stops', 'restores'])),
	/** The step is refused while another voter is down. */
	needsAllVoters: v.optional(flag),
	/** It moves data aside, removes a member, forces a new cluster or restores one. */
	discardsData: v.optional(v.literal(true)),
	/** It is the check on which such a step depends, and says what it must show. */
	isProof: v.optional(v.literal(true)),
	repair: v.optional(v.picklist(repairs)),
	results: v.optional(v.array(result)),
	/** The object that a backup can give back. Its name is `NAMESPACE/NAME` if it has a namespace. */
	missingObject: v.optional(v.object({ kind: text, name: text })),
	/** What the step changes, if a plan can do it. */
	changes: v.optional(v.array(changeShape)),
	/** The plan for the changes of the steps before it also does this, such as a restart or a wait. */
	isPartOfChange: v.optional(v.literal(true)),
});

const step = v.object({
	...stepBase.entries,
	/** Complete commands for a POSIX shell, to run in this order. */
	commands: v.optional(texts),
	/** Where to run the commands; missing for the machine of the diagnosis. */
	host: v.optional(text),
});

/** One step of the action of a cause, as reports show and store it. */
export interface ActionStep extends Infer<typeof step> {
	/** For `plan`: the same without Quorum. */
	readonly byHand?: readonly ActionStep[] | undefined;
}
export const stepShape: v.GenericSchema<ActionStep> = v.object({ ...step.entries, byHand: v.optional(v.array(step)) });
