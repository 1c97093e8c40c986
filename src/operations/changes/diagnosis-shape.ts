import * as v from 'valibot';
import { flag, moment, number, text, texts, type Infer } from '../../base/schema.ts';
import { sshHostShape } from '../../net/ssh/ssh-host-shape.ts';

/** Something that works or fails on its own, such as a component on a host, a vote or a workload. */
export type Part = Infer<typeof part>;
const part = v.object({
	id: text,
	/** Completes "… worked before the change". */
	name: text,
	/** The `subjectKey` of the findings about it. */
	subject: v.exactOptional(text),
	/** The list that it is in. If that list is read and lacks it, it was removed and has not failed. */
	list: v.exactOptional(text),
});

/** What a diagnosis showed before a change. */
export type Baseline = Infer<typeof baseline>;
const baseline = v.object({
	at: moment,
	working: v.array(part),
	failing: v.array(part),
	/** The `because` of each cause, and the subjects of their findings. */
	causes: texts,
	troubled: texts,
	/** IDs of the checks that could not run. */
	unchecked: texts,
});

/** The fault that a plan is to cure, and the `changeKey` of each change. */
export type Fault = Infer<typeof fault>;
const fault = v.object({
	cause: text,
	because: text,
	changes: texts,
	/** Only for a guess, which has no cause: the signs of what fails. */
	signs: v.exactOptional(texts),
	/** With which the changed components exited. */
	errors: v.exactOptional(v.array(v.object({ host: text, component: text, error: text }))),
});

/** A `ChangeTarget` without its secrets. */
export type Route = Infer<typeof route>;
const route = v.object({
	/** Empty for this machine. */
	logins: v.exactOptional(v.array(v.object({ ssh: sshHostShape, unit: v.exactOptional(text) }))),
	through: v.exactOptional(v.object({ file: v.exactOptional(text), context: v.exactOptional(text) })),
	timeoutMs: v.exactOptional(number),
});

/** The diagnosis from which a plan of changes starts, and how to repeat it. */
export type PlanDiagnosis = Infer<typeof planDiagnosisShape>;
export const planDiagnosisShape = v.object({ route, baseline, fault: v.exactOptional(fault) });

/** `before` notes what works. `after` fails if that got worse, or with `mustCure` if the fault of the plan is still there. */
export type DiagnoseAction = Infer<typeof diagnoseActionShape>;
export const diagnoseActionShape = v.object({
	kind: v.literal('diagnose'),
	when: v.picklist(['before', 'after']),
	mustCure: v.exactOptional(flag),
});
