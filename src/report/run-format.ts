import * as v from 'valibot';
import { moment, number, objectOf, text, texts, type Infer } from '../base/schema.ts';
import type { StoredFormat } from '../base/stored-format.ts';
import type { CheckVerdict, Refused, Report } from '../engine/report.ts';
import { voteShape } from '../model/action-shape.ts';
import { causeShape } from '../model/cause-shape.ts';
import { factNameShape, findingShape, verdictShape } from '../model/finding-shape.ts';
import { permissionShape } from '../model/permission-shape.ts';
import { clusterStateShape, kubernetesStateShape, memberSummaryShape } from '../model/state-shape.ts';

const report = objectOf<Report>()({
	takenAt: moment,
	cluster: v.object({ id: text, name: text }),
	members: v.array(memberSummaryShape),
	verdicts: v.array(objectOf<CheckVerdict>()({ check: text, verdict: verdictShape })),
	state: v.exactOptional(clusterStateShape),
	kubernetes: v.exactOptional(kubernetesStateShape),
	causes: v.exactOptional(v.array(causeShape)),
	votes: v.exactOptional(v.array(voteShape)),
	hostSummary: v.exactOptional(text),
	planOptions: v.exactOptional(text),
	changes: v.exactOptional(texts),
	notes: texts,
	crashed: v.exactOptional(texts),
	uncheckedFiles: v.exactOptional(texts),
	isUnexplained: v.exactOptional(v.literal(true)),
	refused: v.exactOptional(
		objectOf<Refused>()({ user: v.exactOptional(text), permissions: v.record(factNameShape, permissionShape) }),
	),
	previous: v.exactOptional(v.object({ takenAt: moment, resolved: v.array(findingShape) })),
});

/** Values of one member that responded. */
export type Measured = Infer<typeof measured>;
const measured = v.object({
	memberId: text,
	revision: number,
	/** Raft entries behind the member that is furthest ahead. */
	raftLag: number,
	/** p99 in the sampling window; missing with too few samples. */
	walFsyncMs: v.exactOptional(number),
	backendCommitMs: v.exactOptional(number),
});

/** A run as stored on this machine, so that later runs can show what changed. */
export type KeptRun = Infer<typeof keptRun>;
const keptRun = v.object({
	/** Also has the size, the size in use and the quota of each database. */
	report,
	measured: v.array(measured),
});

/** One file of the run history. */
export const runFormat: StoredFormat<KeptRun> = { version: 1, schema: keptRun };
