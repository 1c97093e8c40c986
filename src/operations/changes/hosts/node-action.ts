import * as v from 'valibot';
import { flag, number, text, texts, textsByName, type Infer } from '../../../base/schema.ts';
import { changesFolder } from '../../../host/state/timers.ts';
import { member } from '../../../model/values.ts';

/** How a host asks its own member of etcd. `flags` name the certificates on that host. */
export type MemberProbe = Infer<typeof memberProbe>;
const memberProbe = v.object({ host: text, flags: textsByName, urls: texts });

/** A host with a member of etcd, by its name in the plan. Only plans of version 0.5 have a probe. */
const memberHost = v.object({ host: text, flags: v.exactOptional(textsByName), urls: v.exactOptional(texts) });

/** What the guard needs before it lets the member of a host start or restart. It reads all else when the step runs. */
export type GuardCondition = Infer<typeof guardConditionShape>;
export const guardConditionShape = v.object({
	kind: v.literal('node'),
	/** Of the host in the report. */
	name: text,
	own: memberHost,
	others: v.array(memberHost),
	/** When the plan was made. Empty if the member list was not known. */
	voters: v.array(member),
	/** The kind of plan for the gate, if it has an exception there. */
	gate: v.exactOptional(text),
	/** The IDs of the risks that the plan has shown. */
	accepted: v.exactOptional(texts),
	/** Manifests that the work moves out of the kubelet's folder. */
	removed: v.exactOptional(texts),
	/** The work does not interrupt the member. It only starts a kubelet or a runtime, which can start the pod of etcd. */
	isIndirect: v.exactOptional(flag),
	/** Only in plans of version 0.5. */
	ownId: v.exactOptional(text),
	ignored: v.exactOptional(texts),
	mayVote: v.exactOptional(flag),
});

/** A component that a change concerns. It has either a `unit` or a `pod`. */
export type NodeService = Infer<typeof service>;
const service = v.object({
	component: text,
	unit: v.exactOptional(text),
	/** The name of a static pod, with that of its node. */
	pod: v.exactOptional(text),
	/** Of a pod: how long it may take to shut down. */
	graceSeconds: v.exactOptional(number),
	/** Of a pod: its manifest stays as it is, so the kubelet does not stop it. */
	keepsManifest: v.exactOptional(flag),
	action: v.picklist(['restart', 'start', 'none']),
	back: v.picklist(['restart', 'restart-if-down', 'stop', 'none']),
	/** It worked before, so a failed start fails the plan. */
	worked: flag,
});

/** `before` and `after` are salted hashes, or `missing`. The result of a command is known only afterward. */
export type SavedFile = Infer<typeof savedFile>;
const savedFile = v.object({ path: text, before: text, after: v.exactOptional(text) });

/** All that a plan changes on one host. */
export type NodeWork = Infer<typeof work>;
const work = v.object({
	planId: text,
	/** Of the host in the report. */
	name: text,
	hostname: text,
	/** Of the diagnosis. Another cluster can have hosts with the same names and addresses. */
	bootId: v.exactOptional(text),
	salt: text,
	files: v.array(savedFile),
	/** Paths whose owner or mode changes. */
	access: v.array(v.object({ path: text, isRecursive: flag })),
	commands: v.array(texts),
	undo: v.array(texts),
	services: v.array(service),
	/** Other components that need some time to work again. */
	bystanders: texts,
	/** False if a restart would make the kubelet read a change that is not part of the plan. */
	mayRestartKubelet: flag,
	/** The etcd pod that restarts, if the API server of the host has no other etcd and may restart with it. */
	etcdOfApiServer: v.exactOptional(text),
	/** The kubelet sees a change behind a link only when it lists its folder again. */
	hasLinks: flag,
	/** The kubelet ends or replaces its pods with the new settings. */
	replacesPods: flag,
	/** Missing if a lost connection leaves nothing to put back. */
	timerSeconds: v.exactOptional(number),
	/** The old files would fail the guard, so nothing puts them back. */
	isOneWay: v.exactOptional(flag),
	/** Set if the work can start or interrupt a member of etcd. */
	votes: v.exactOptional(guardConditionShape),
	/** Set if the work starts or restarts a member of etcd. */
	member: v.exactOptional(v.object({ component: text, hadLeader: flag, probe: memberProbe })),
	/** The old files have this space quota, so they do not come back once the database is larger. */
	quota: v.exactOptional(v.object({ database: text, bytes: number })),
});

/** The new text of a file, with placeholders for its secrets. `target` is `path` behind all links. */
export type NewText = Infer<typeof newText>;
const newText = v.object({ path: text, target: text, text });

const onNode = { kind: v.literal('node'), host: text, work };

export type NodeAction = Infer<typeof nodeActionShape>;
export const nodeActionShape = v.variant('operation', [
	v.object({ ...onNode, operation: v.literal('change'), texts: v.array(newText) }),
	v.object({
		...onNode,
		operation: v.picklist(['await', 'keep', 'put-back']),
		/** For `put-back`: the journal says that the change was made, so the host must know of it. */
		wasMade: v.exactOptional(flag),
	}),
]);

export type ChangeAction = Extract<NodeAction, { readonly operation: 'change' }>;

/** Only root can read it. */
export function backupFolder({ planId }: Pick<NodeWork, 'planId'>): string {
	return `${changesFolder}/${planId}`;
}

/** The old files are below it, with their paths. */
export function savedFilesFolder(work: Pick<NodeWork, 'planId'>): string {
	return `${backupFolder(work)}/files`;
}
