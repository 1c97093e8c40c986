import * as v from 'valibot';
import { number, schemaOf, text, texts, type Infer } from '../base/schema.ts';
import { snapshotOriginShape } from '../storage/analysis/snapshot-format.ts';
import { etcdCallShape, etcdQuestionShape } from './etcd-call.ts';
import { kubernetesActionShape, kubernetesConditionShape, type KubernetesCondition } from './kubernetes-step.ts';

export type EtcdAction = Infer<typeof etcdAction>;
const etcdAction = v.object({
	kind: v.literal('etcd'),
	endpoint: text,
	/** The expected member, if the call is for a single one: a shared address can lead to another member. */
	memberId: v.exactOptional(text),
	call: etcdCallShape,
});

const ssh = { kind: v.literal('ssh'), host: text, argv: texts, stdin: v.exactOptional(text) };

/** One command on one host, without a shell. */
export type SshAction = Infer<typeof sshActionShape>;
export const sshActionShape = v.object({
	...ssh,
	/** A local file to use as standard input. If it is packed, the host gets its content. */
	file: v.exactOptional(text),
});

export type FileAction = Infer<typeof fileAction>;
const fileAction = v.variant('operation', [
	v.object({
		kind: v.literal('file'),
		/** Verifies a saved snapshot completely and adds it to the catalog. */
		operation: v.literal('verify-snapshot'),
		path: text,
		about: snapshotOriginShape,
	}),
	v.object({
		kind: v.literal('file'),
		/** Deletes the oldest valid snapshots of the cluster, except for the newest `keep`. */
		operation: v.literal('prune-snapshots'),
		folder: text,
		clusterId: text,
		keep: number,
	}),
]);

export type Action = Infer<typeof actionShape>;
export const actionShape = v.variant('kind', [
	etcdAction,
	sshActionShape,
	fileAction,
	kubernetesActionShape,
	v.object({ kind: v.literal('manual'), instructions: texts }),
]);

export type EtcdCondition = Infer<typeof etcdCondition>;
const etcdCondition = v.object({
	kind: v.literal('etcd'),
	/** The first endpoint that responds is used, or all for a question about all members. */
	endpoints: texts,
	question: etcdQuestionShape,
});

/** Holds if the command exits with 0 and prints the expected output. */
export type SshCondition = Infer<typeof sshCondition>;
const sshCondition = v.object({
	...ssh,
	/** The whole output, trimmed. */
	expect: v.exactOptional(text),
	holds: text,
	fails: text,
});

/** Holds if the catalog contains the snapshot as valid. */
export type FileCondition = Infer<typeof fileCondition>;
const fileCondition = v.object({
	kind: v.literal('file'),
	question: v.picklist(['snapshot-saved', 'snapshot-verified']),
	path: text,
});

/** Checked in order until one does not hold. */
export interface AllOf {
	readonly kind: 'all';
	readonly conditions: readonly Condition[];
}

export type Condition = EtcdCondition | SshCondition | FileCondition | KubernetesCondition | AllOf;
const inner: v.GenericSchema<Condition> = v.lazy(() => conditionShape);
export const conditionShape = schemaOf<Condition>()(
	v.variant('kind', [
		etcdCondition,
		sshCondition,
		fileCondition,
		kubernetesConditionShape,
		v.object({ kind: v.literal('all'), conditions: v.array(inner) }),
	]),
);
