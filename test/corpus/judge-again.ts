import type { Run } from '../../src/app/diagnosis.ts';
import { judgeRun } from '../../src/app/judge-at-once.ts';
import type { Judging } from '../../src/app/judge.ts';
import { defaultSettings } from '../../src/engine/check.ts';
import type { Report } from '../../src/engine/report.ts';
import type { Facts } from '../../src/model/facts.ts';
import type { Judged } from './invariant.ts';

/** The run of a recording without other files. Most invariants that judge again take only these: drills would double their time. */
export function findPlainRun({ run, drill, evidence }: Judged): Run | undefined {
	return drill || evidence?.files ? undefined : run;
}

/** The report for other facts, with the options of the run. It is a model. */
export function judgeAgain(run: Run, facts: Partial<Facts>, more: Partial<Judging> = {}): Report {
	const options = { settings: defaultSettings, only: [], ...run.options, ...more };
	return judgeRun({ ...run.collected, facts }, { name: run.report.cluster.name }, options, run.report.takenAt).report;
}
