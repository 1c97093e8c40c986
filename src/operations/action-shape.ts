import * as v from 'valibot';
import { flag, number, schemaOf, text, texts, type Infer } from '../base/schema.ts';
import { snapshotOriginShape } from '../storage/analysis/snapshot-format.ts';
import { diagnoseActionShape } from './changes/diagnosis-shape.ts';
import { nodeActionShape, guardConditionShape, type GuardCondition } from './changes/hosts/node-action.ts';
import { objectActionShape, objectConditionShape, type ObjectCondition } from './changes/object-step.ts';
import { etcdCallShape, etcdQuestionShape } from './etcd-call.ts';
import { kubernetesActionShape, kubernetesConditionShape, type KubernetesCondition } from './kubernetes-step.ts';
import { configActionShape } from './rollout/config-step.ts';
import { servingActionShape } from './rollout/serving-step.ts';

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
	/** A new local file for the output, which must be a complete snapshot. */
	into: v.exactOptional(text),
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
	objectActionShape,
	configActionShape,
	servingActionShape,
	nodeActionShape,
	diagnoseActionShape,
	v.object({
		kind: v.literal('manual'),
		instructions: texts,
		/** The name or address of the host that runs the command of the step, if it is known. */
		host: v.exactOptional(text),
	}),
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

/** Holds while the files of a member on a host are as a plan has read them. */
export type LogCondition = Infer<typeof logCondition>;
const logCondition = v.object({
	kind: v.literal('log'),
	host: text,
	dataDir: text,
	walDir: v.exactOptional(text),
	/** Both are missing if the host had no WAL. */
	clusterId: v.exactOptional(text),
	memberId: v.exactOptional(text),
	hadDatabase: flag,
	/** The end of the log. It has no term if it is a snapshot from the leader. */
	index: number,
	term: v.exactOptional(number),
	/** What may follow: any entries, or those that change no user, no member, and no keys but leases and events of Kubernetes. */
	allows: v.exactOptional(v.picklist(['entries', 'bookkeeping'])),
	/** For a step that moves the files aside: without them, it has nothing to lose. */
	mayBeGone: v.exactOptional(flag),
	/** A snapshot on this machine. Once it exists, it must have each write of the log. */
	savedIn: v.exactOptional(text),
});

/** Checked in order until one does not hold. */
export interface AllOf {
	readonly kind: 'all';
	readonly conditions: readonly Condition[];
}

export type Condition =
	| EtcdCondition
	| SshCondition
	| LogCondition
	| FileCondition
	| KubernetesCondition
	| ObjectCondition
	| GuardCondition
	| AllOf;
const inner: v.GenericSchema<Condition> = v.lazy(() => conditionShape);
export const conditionShape = schemaOf<Condition>()(
	v.variant('kind', [
		etcdCondition,
		sshCondition,
		logCondition,
		fileCondition,
		kubernetesConditionShape,
		objectConditionShape,
		guardConditionShape,
		v.object({ kind: v.literal('all'), conditions: v.array(inner) }),
	]),
);
