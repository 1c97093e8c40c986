import * as v from 'valibot';
import { flag, moment, number, objectOf, schemaOf, text, texts } from '../base/schema.ts';
import type { ClusterIdentity } from '../storage/analysis/cluster-identity.ts';
import { snapshotOriginShape } from '../storage/analysis/snapshot-format.ts';
import type { EtcdCall, EtcdQuestion, MemberRef } from './etcd-call.ts';
import type { SshHost } from '../net/ssh/ssh-host.ts';
import { kubernetesActionShape, kubernetesConditionShape } from './kubernetes-step.ts';
import type { Action, Condition, IfStuck, Plan, PlanAccess, PlanCluster, Step } from './plan.ts';

const alarm = v.picklist(['NOSPACE', 'CORRUPT']);
const member = schemaOf<MemberRef>()(v.union([v.object({ id: text }), v.object({ peerUrl: text })]));

const call = schemaOf<EtcdCall>()(
	v.variant('name', [
		v.object({ name: v.literal('snapshot'), path: text }),
		v.object({ name: v.literal('reapply'), path: text, after: number, revision: number }),
		v.object({ name: v.literal('put'), key: text, value: text, revision: number, unless: texts }),
		v.object({ name: v.literal('delete'), key: text, isPrefix: flag, revision: number, unless: texts }),
		v.object({ name: v.literal('defragment') }),
		v.object({ name: v.literal('compact'), revision: number, physical: flag }),
		v.object({ name: v.literal('disarm'), memberId: text, alarm }),
		v.object({ name: v.literal('member-add'), peerUrls: texts, isLearner: flag }),
		v.object({ name: v.literal('member-promote'), member }),
		v.object({ name: v.literal('member-update'), memberId: text, peerUrls: texts }),
		v.object({ name: v.literal('member-remove'), memberId: text }),
		v.object({ name: v.literal('move-leader'), targetId: text }),
		v.object({ name: v.literal('downgrade-validate'), version: text }),
		v.object({ name: v.literal('downgrade-cancel') }),
	]),
);

const question = schemaOf<EtcdQuestion>()(
	v.variant('name', [
		v.object({ name: v.literal('healthy'), despite: v.exactOptional(v.array(alarm)) }),
		v.object({ name: v.literal('not-leader') }),
		v.object({ name: v.literal('leader'), memberId: text }),
		v.object({ name: v.literal('compacted'), revision: number }),
		v.object({ name: v.literal('no-alarm'), alarm, memberId: v.exactOptional(text) }),
		v.object({ name: v.literal('member-listed'), member, isLearner: v.exactOptional(flag) }),
		v.object({ name: v.literal('member-gone'), memberId: text }),
		v.object({ name: v.literal('peer-urls'), memberId: text, peerUrls: texts }),
		v.object({ name: v.literal('caught-up'), member, ratio: number }),
		v.object({ name: v.literal('quorum-without'), memberId: text, staysMember: v.exactOptional(flag) }),
		v.object({ name: v.literal('quota-at-least'), bytes: number }),
		v.object({ name: v.literal('same-data') }),
		v.object({ name: v.literal('no-downgrade') }),
		v.object({ name: v.literal('silent') }),
	]),
);

const ssh = { kind: v.literal('ssh'), host: text, argv: texts, stdin: v.exactOptional(text) };

export const actionShape = schemaOf<Action>()(
	v.variant('kind', [
		v.object({ kind: v.literal('etcd'), endpoint: text, memberId: v.exactOptional(text), call }),
		v.object({ ...ssh, file: v.exactOptional(text) }),
		v.variant('operation', [
			v.object({
				kind: v.literal('file'),
				operation: v.literal('verify-snapshot'),
				path: text,
				about: snapshotOriginShape,
			}),
			v.object({
				kind: v.literal('file'),
				operation: v.literal('prune-snapshots'),
				folder: text,
				clusterId: text,
				keep: number,
			}),
		]),
		kubernetesActionShape,
		v.object({ kind: v.literal('manual'), instructions: texts }),
	]),
);

const inner: v.GenericSchema<Condition> = v.lazy(() => condition);
const condition = schemaOf<Condition>()(
	v.variant('kind', [
		v.object({ kind: v.literal('etcd'), endpoints: texts, question }),
		v.object({ ...ssh, expect: v.exactOptional(text), holds: text, fails: text }),
		v.object({ kind: v.literal('file'), question: v.picklist(['snapshot-saved', 'snapshot-verified']), path: text }),
		kubernetesConditionShape,
		v.object({ kind: v.literal('all'), conditions: v.array(inner) }),
	]),
);

const step = objectOf<Step>()({
	id: text,
	title: text,
	part: v.exactOptional(text),
	action: actionShape,
	command: text,
	doneWhen: v.exactOptional(condition),
	precheck: v.exactOptional(condition),
	postcheck: v.exactOptional(condition),
	ifStuck: v.exactOptional(
		objectOf<IfStuck>()({
			afterMs: number,
			unless: condition,
			title: text,
			action: v.object({ ...ssh, file: v.exactOptional(text) }),
		}),
	),
	leaves: v.exactOptional(condition),
	undo: v.exactOptional(text),
	canRepeat: flag,
	timeoutMs: number,
});

const identity = objectOf<ClusterIdentity>()({
	clusterId: text,
	memberIds: texts,
	removedIds: v.exactOptional(texts),
	revision: number,
	createdAt: v.exactOptional(text),
});

const host = objectOf<SshHost>()({
	name: text,
	destination: text,
	user: v.exactOptional(text),
	port: v.exactOptional(number),
	identityFile: v.exactOptional(text),
	configFile: v.exactOptional(text),
	sudo: flag,
	isLocal: v.exactOptional(flag),
});

export const planShape = objectOf<Plan>()({
	id: text,
	title: text,
	cluster: objectOf<PlanCluster>()({
		name: text,
		id: text,
		isProduction: flag,
		identity: v.exactOptional(identity),
		urls: v.exactOptional(texts),
		createdAt: v.exactOptional(text),
	}),
	restoredId: v.exactOptional(text),
	hosts: v.exactOptional(v.array(host)),
	access: v.exactOptional(
		objectOf<PlanAccess>()({
			running: texts,
			requires: v.exactOptional(v.picklist(['certificate', 'identity'])),
			allowsLeader: flag,
		}),
	),
	createdAt: moment,
	notes: texts,
	steps: v.array(step),
	losses: texts,
});
