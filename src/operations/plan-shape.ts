import * as v from 'valibot';
import { flag, moment, number, text, texts, type Infer } from '../base/schema.ts';
import { clusterIdentityShape } from '../model/shapes/cluster-identity-shape.ts';
import { sshHostShape } from '../net/ssh/ssh-host-shape.ts';
import { actionShape, conditionShape, sshActionShape } from './action-shape.ts';
import { planDiagnosisShape } from './changes/diagnosis-shape.ts';

/** What a step does if its postcheck does not hold after `afterMs`. Repeated at growing intervals. */
export type IfStuck = Infer<typeof ifStuck>;
const ifStuck = v.object({
	afterMs: number,
	/** While this holds, the step only waits. */
	unless: conditionShape,
	title: text,
	action: sshActionShape,
});

/** Something that the approval relied on. If it no longer holds, the plan is outdated. */
export type Premise = Infer<typeof premise>;
const premise = v.object({
	condition: conditionShape,
	/** The action itself makes it false, so it proves nothing once the step has begun. */
	isChangedByStep: v.exactOptional(flag),
	/** Limits when it is also checked before earlier steps. `never`: one of them makes it true. */
	early: v.exactOptional(v.picklist(['never', 'on-resume'])),
});

/** Takes back the action of a step: when its plan stops before the change is kept, or later, for Undo. */
export type PutBack = Infer<typeof putBack>;
const putBack = v.object({
	title: text,
	/** Safe to repeat, also if the step did only a part of its action. It leaves alone what someone else has changed since. */
	action: actionShape,
	command: text,
	/** Only for Undo, such as that the quorum tolerates the restart. */
	precheck: v.exactOptional(conditionShape),
	/** Waits until what worked before the step works again. */
	postcheck: v.exactOptional(conditionShape),
	timeoutMs: number,
});

/** A file or an object before and after a plan, with placeholders for secrets. */
export type FileDiff = Infer<typeof fileDiff>;
const fileDiff = v.object({ name: text, before: text, after: text });

export type Step = Infer<typeof step>;
const step = v.object({
	/** Unique within the plan. */
	id: text,
	title: text,
	/** Consecutive steps with the same part are one line of the summary. */
	part: v.exactOptional(text),
	action: actionShape,
	/** The exact command or RPC, for manual execution. */
	command: text,
	/** Read again just before the step. Without it, a step for which `isIrreversible` holds does not run. */
	reliesOn: v.exactOptional(v.array(premise)),
	/** If this holds, the action is skipped. Checked before every execution. */
	doneWhen: v.exactOptional(conditionShape),
	/** `doneWhen` sees only that a file, a member or a database exists, so it counts only after this plan has begun the action. */
	needsOwnResult: v.exactOptional(flag),
	/** Must hold before the action; otherwise the plan stops. */
	precheck: v.exactOptional(conditionShape),
	/** Must hold after the action; waits until it does. */
	postcheck: v.exactOptional(conditionShape),
	ifStuck: v.exactOptional(ifStuck),
	/** A permanent result of the step. If it is missing when the plan is resumed, the hosts belong to another cluster. */
	leaves: v.exactOptional(conditionShape),
	/** How to undo the step, with the command if there is one. */
	undo: v.exactOptional(text),
	putBack: v.exactOptional(putBack),
	/** In a plan of changes: the number of its trial, from 0. */
	trial: v.exactOptional(number),
	/** It confirms a trial that has passed its diagnosis, so it also runs after a cancellation. */
	isKeep: v.exactOptional(flag),
	/** Whether the action can be repeated safely if it is unknown whether it completed. */
	canRepeat: flag,
	/** Time limit of the action, and again of the postcheck. */
	timeoutMs: number,
});

export type PlanCluster = Infer<typeof planCluster>;
const planCluster = v.object({
	/** Name of the connection; empty if it is not saved. */
	name: text,
	/** As printed by etcdctl; for a plan at an API server, the UID of kube-system. Other clusters are not changed. */
	id: text,
	/** Its other IDs, such as that of its CA. Which ones are known depends on what is down. */
	otherIds: v.exactOptional(texts),
	isProduction: flag,
	/** Undefined in journals of earlier versions. */
	identity: v.exactOptional(clusterIdentityShape),
	/** URLs of its members or its API server, for the lock. */
	urls: v.exactOptional(texts),
	/** Creation time of kube-system, for the lock of a plan without `identity`. */
	createdAt: v.exactOptional(text),
});

/** What the hosts showed about the access to etcd that the plan needs after it has stopped the members. */
export type PlanAccess = Infer<typeof planAccess>;
const planAccess = v.object({
	/** Client URLs of members that responded on their own host. */
	running: texts,
	/** `identity`: a user, or a client certificate that names one. */
	requires: v.exactOptional(v.picklist(['certificate', 'identity'])),
	/** Whether the plan replaces a cluster with quorum on purpose. */
	allowsLeader: flag,
});

/** Changes to a cluster as data that can be shown, approved, executed, and resumed. JSON without secrets. */
export type Plan = Infer<typeof planShape>;
export const planShape = v.object({
	/** Also the name of the journal. */
	id: text,
	title: text,
	cluster: planCluster,
	/** The cluster ID after a restore from a snapshot. */
	restoredId: v.exactOptional(text),
	hosts: v.exactOptional(v.array(sshHostShape)),
	access: v.exactOptional(planAccess),
	/** The kubeconfig context in whose etcd pods the plan runs etcdctl. No other plan starts a program in a pod. */
	execContext: v.exactOptional(text),
	/** The node from which it downloads the snapshot that etcdctl saves there. */
	snapshotHost: v.exactOptional(sshHostShape),
	/** The arguments of Quorum that create the plan again, without the options for access and consent. */
	createdBy: v.exactOptional(texts),
	/** Milliseconds since 1970. */
	createdAt: moment,
	/** Shown before approval: benefits, effect on the quorum, consequences. */
	notes: texts,
	/** What gets less safe. Shown first. An approval in advance does not cover a plan of changes that has one. */
	warnings: v.exactOptional(texts),
	diffs: v.exactOptional(v.array(fileDiff)),
	/** Only in a plan of changes, and in its undo. */
	diagnosis: v.exactOptional(planDiagnosisShape),
	/** Only in a rollout: the names of the files beside its kubeadm file, and the hash of them all, salted with the ID. */
	rollout: v.exactOptional(v.object({ beside: v.array(text), digest: text })),
	/** What the undo of this plan has to show. */
	ofUndo: v.exactOptional(v.object({ warnings: texts, losses: texts })),
	/** The ID of the plan whose changes this one takes back. */
	undoes: v.exactOptional(text),
	steps: v.array(step),
	/** What data could be lost; empty if none. */
	losses: texts,
});
