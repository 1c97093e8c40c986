import * as v from 'valibot';
import { number, text, type Infer } from '../base/schema.ts';
import type { StoredFormat } from '../base/stored-format.ts';
import { reportShape } from '../engine/report-shape.ts';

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
	report: reportShape,
	measured: v.array(measured),
});

/** One file of the run history. */
export const runFormat: StoredFormat<KeptRun> = { version: 1, schema: keptRun };
