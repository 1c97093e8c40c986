import * as v from 'valibot';
import { number, text, texts, textsByName, type Infer } from '../../base/schema.ts';
import { json } from '../shapes/kube-object-shape.ts';
import { path } from '../yaml-path.ts';

const object = v.object({ apiVersion: text, kind: text, name: text, namespace: v.exactOptional(text) });
/** The UID keeps a change away from another object with the same name. */
const existing = { object, uid: text };

/** A value that a recording would keep, and so no secret. */
const value = json;

export type RoleRule = Infer<typeof roleRuleShape>;
export const roleRuleShape = v.object({
	verbs: texts,
	apiGroups: v.exactOptional(texts),
	resources: v.exactOptional(texts),
	resourceNames: v.exactOptional(texts),
	nonResourceURLs: v.exactOptional(texts),
});

export type RoleSubject = Infer<typeof roleSubjectShape>;
export const roleSubjectShape = v.object({
	kind: text,
	apiGroup: v.exactOptional(text),
	name: text,
	namespace: v.exactOptional(text),
});

export type ObjectPatch = Infer<typeof patch>;
const patch = v.object({
	kind: v.literal('patch-object'),
	...existing,
	/** A missing value is a field that is not set. */
	edits: v.array(v.object({ path, from: v.exactOptional(value), to: v.exactOptional(value) })),
	/** Other fields that the edits rely on, such as the name of the container at an index. */
	expects: v.array(v.object({ path, value })),
});

/** `from` and `to` name the ReplicaSets or ControllerRevisions, because a pod template can have secrets. */
export type RollBack = Infer<typeof rollBack>;
const rollBack = v.object({
	kind: v.literal('roll-back'),
	...existing,
	from: text,
	to: text,
	/** Missing for the previous revision of a DaemonSet. */
	revision: v.exactOptional(number),
});

/** An annotation with the time `at`, which ends the pause of the controller of a workload. */
export type Retry = Infer<typeof retry>;
const retry = v.object({ kind: v.literal('retry'), ...existing, at: text });

/** A change to an object of Kubernetes. */
export type ObjectChange = Infer<typeof objectChangeShape>;
export const objectChangeShape = v.variant('kind', [
	patch,
	rollBack,
	v.object({
		kind: v.literal('add-rules'),
		...existing,
		present: v.array(roleRuleShape),
		added: v.array(roleRuleShape),
	}),
	v.object({
		kind: v.literal('add-subject'),
		...existing,
		present: v.array(roleSubjectShape),
		subject: roleSubjectShape,
	}),
	v.object({ kind: v.literal('create-role'), object, rules: v.array(roleRuleShape) }),
	/** A RoleBinding refers to a Role. */
	v.object({ kind: v.literal('create-binding'), object, role: text, subjects: v.array(roleSubjectShape) }),
	/** With all that Undo needs to create it again. */
	v.object({ kind: v.literal('delete-object'), ...existing, spec: value, labels: v.exactOptional(textsByName) }),
	v.object({ kind: v.literal('create-account'), object }),
	retry,
]);
