import * as v from 'valibot';
import { flag, objectOf, text, texts } from '../base/schema.ts';
import { repairs, stepKinds, type ActionStep, type StepMember, type Vote } from './action.ts';

const member = { id: text, name: text, endpoint: text };

export const voteShape = objectOf<Vote>()({
	...member,
	state: v.picklist(['votes', 'down', 'unknown']),
	isForcing: v.exactOptional(v.literal(true)),
});

const step = {
	kind: v.picklist(stepKinds),
	text,
	warning: v.optional(text),
	members: v.optional(v.array(objectOf<StepMember>()(member))),
	setFlags: v.optional(texts),
	removeFlags: v.optional(texts),
	version: v.optional(text),
	replaceFiles: v.optional(texts),
	effect: v.optional(v.picklist(['interrupts', 'stops', 'restores'])),
	needsAllVoters: v.optional(flag),
	repair: v.optional(v.picklist(repairs)),
	commands: v.optional(texts),
	host: v.optional(text),
} satisfies Record<Exclude<keyof ActionStep, 'byHand'>, v.GenericSchema>;

export const stepShape: v.GenericSchema<ActionStep> = v.object({
	...step,
	byHand: v.optional(v.array(v.object(step))),
});
