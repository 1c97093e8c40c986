import * as v from 'valibot';
import { flag, moment, number, text, texts, type Infer } from '../../base/schema.ts';
import { json, reference } from '../shapes/kube-object-shape.ts';

/** Something that people set: an object, a file, a member, or a group of settings of a machine. It has no secret. */
export type StateItem = Infer<typeof item>;
const item = v.object({
	/** Unique in its group: `KIND/NAMESPACE/NAME`, a path, or a word. */
	name: text,
	object: v.exactOptional(reference),
	uid: v.exactOptional(text),
	/** Grows with each write. Of a file, it is the time of its last change by the clock of its host. */
	generation: v.exactOptional(number),
	createdAt: v.exactOptional(moment),
	/** The last write that is known, and the client that made it. */
	writtenAt: v.exactOptional(moment),
	by: v.exactOptional(text),
	/** Missing if only its name is known. */
	content: v.exactOptional(json),
	/** Of a configuration file: its masked text. */
	text: v.exactOptional(text),
	/** Of a file with one certificate, which is public: that in Base64. Only a CA has no `keyPath`. */
	certificate: v.exactOptional(v.object({ der: text, keyPath: v.exactOptional(text) })),
	/** The programs that it configures. */
	components: v.exactOptional(texts),
});

/** Items that are read together, such as all Services or the files of one host. Only groups of the same name are compared. */
export type StateGroup = Infer<typeof stateGroupShape>;
export const stateGroupShape = v.object({
	name: text,
	source: v.picklist(['objects', 'hosts', 'members']),
	/** The name of its host in the report. */
	node: v.exactOptional(text),
	/** By the clock of the diagnosis, like all times of a state. */
	readAt: moment,
	/** Whether an item that it lacks did not exist. If not, that holds only in `namespaces`. */
	isComplete: flag,
	namespaces: v.exactOptional(texts),
	items: v.array(item),
});

/** What tells a cluster from others. The ID of etcd does not suffice, because all single members with default flags have the same. */
export type StateIdentity = Infer<typeof identity>;
const identity = v.object({
	/** Of the namespace kube-system, or of the StatefulSet of an etcd. */
	uid: v.exactOptional(text),
	/** One for each CA. */
	authorities: texts,
	/** Hosts, URLs of API servers, and endpoints together with the ID of their etcd. */
	places: texts,
	/** The members of its etcd, if they responded or their disks list them. Only a member that responds tells the cluster ID. */
	etcd: v.exactOptional(v.object({ clusterId: v.exactOptional(text), memberIds: texts })),
});

/** The small part of a state, by which one is chosen without reading its items. */
export type StateSummary = Infer<typeof stateSummaryShape>;
export const stateSummaryShape = v.object({
	takenAt: moment,
	identity,
	/** The signs of all that failed then. */
	signs: texts,
	groups: v.array(v.object({ name: text, readAt: moment })),
});

/** What people had set in a cluster at one time. It is no backup: it lacks secrets and unknown values. */
export interface ClusterSettings {
	readonly summary: StateSummary;
	readonly groups: readonly StateGroup[];
}
