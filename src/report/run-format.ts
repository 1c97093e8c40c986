import * as v from 'valibot';
import { flag, moment, number, objectOf, schemaOf, text, texts } from '../base/schema.ts';
import type { StoredFormat } from '../base/stored-format.ts';
import type { CheckVerdict, Refused, Report } from '../engine/diagnose.ts';
import { impacts, type ClusterState, type FoundCause, type KubernetesState } from '../model/cause.ts';
import { layers } from '../model/layer.ts';
import { anchorShape, factNameShape, findingShape, locationShape, verdictShape } from '../model/finding-shape.ts';
import type { MemberSummary } from '../model/members.ts';
import type { Permission } from '../model/permission.ts';
import type { KeptRun, Measured } from './kept-run.ts';
import { stepShape, voteShape } from '../model/action-shape.ts';

const member = objectOf<MemberSummary>()({
	id: text,
	name: text,
	endpoint: text,
	role: v.picklist(['leader', 'follower', 'learner', 'unknown']),
	reachable: flag,
	asked: flag,
	isLeaderless: v.exactOptional(v.literal(true)),
	version: v.exactOptional(text),
	dbSizeBytes: v.exactOptional(number),
	dbSizeInUseBytes: v.exactOptional(number),
	quotaBytes: v.exactOptional(number),
});

const state = objectOf<ClusterState>()({
	reads: v.picklist(['work', 'fail', 'unknown']),
	writes: v.picklist(['work', 'fail', 'none', 'unknown']),
	windowMs: number,
	members: number,
	healthy: number,
	notQueried: v.exactOptional(number),
	tolerates: v.exactOptional(number),
});

const kubernetes = objectOf<KubernetesState>()({
	isReady: flag,
	nodes: v.exactOptional(number),
	readyNodes: v.exactOptional(number),
	etcdPods: v.exactOptional(v.object({ all: number, ready: number })),
	unreadyWorkloads: v.exactOptional(number),
});

const cause = objectOf<FoundCause>()({
	cause: text,
	title: text,
	because: text,
	evidence: texts,
	action: text,
	steps: v.exactOptional(v.array(stepShape)),
	impact: v.picklist(impacts),
	layer: v.exactOptional(v.picklist(layers)),
	effect: v.exactOptional(text),
	urgentIf: v.exactOptional(text),
	anchor: v.exactOptional(anchorShape),
	verify: v.exactOptional(text),
	isFallback: flag,
	explains: texts,
	location: v.exactOptional(locationShape),
});

const permission = schemaOf<Permission>()(
	v.union([
		v.object({
			verbs: texts,
			group: text,
			resource: text,
			namespace: v.exactOptional(text),
			names: v.exactOptional(texts),
		}),
		v.object({ verbs: texts, page: text }),
	]),
);

const report = objectOf<Report>()({
	takenAt: moment,
	cluster: v.object({ id: text, name: text }),
	members: v.array(member),
	verdicts: v.array(objectOf<CheckVerdict>()({ check: text, verdict: verdictShape })),
	state: v.exactOptional(state),
	kubernetes: v.exactOptional(kubernetes),
	causes: v.exactOptional(v.array(cause)),
	votes: v.exactOptional(v.array(voteShape)),
	hostSummary: v.exactOptional(text),
	planOptions: v.exactOptional(text),
	changes: v.exactOptional(texts),
	notes: texts,
	crashed: v.exactOptional(texts),
	uncheckedFiles: v.exactOptional(texts),
	isUnexplained: v.exactOptional(v.literal(true)),
	refused: v.exactOptional(
		objectOf<Refused>()({ user: v.exactOptional(text), permissions: v.record(factNameShape, permission) }),
	),
	previous: v.exactOptional(v.object({ takenAt: moment, resolved: v.array(findingShape) })),
});

const measured = objectOf<Measured>()({
	memberId: text,
	revision: number,
	raftLag: number,
	walFsyncMs: v.exactOptional(number),
	backendCommitMs: v.exactOptional(number),
});

/** One file of the run history. */
export const runFormat: StoredFormat<KeptRun> = {
	version: 1,
	schema: objectOf<KeptRun>()({ report, measured: v.array(measured) }),
};
