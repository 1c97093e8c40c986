// These are models: each run puts made-up lines into the recording of a healthy lab.
import assert from 'node:assert/strict';
import { decideVerdict } from '../../../src/engine/verdict.ts';
import { jsonReportOf } from '../../../src/report/json.ts';
import type { Invariant } from '../invariant.ts';
import { judgeAgain } from '../judge-again.ts';
import { error, writeErrors } from '../unknown-error.ts';

export const errorWithoutFault: Invariant = {
	title:
		'An error that no rule knows, in any running part of a cluster that works, is in the report, and leaves the exit code',
	check({ drill, access, run, code }, count) {
		if (access !== 'kubeconfig' || drill.faults.length > 0) return;
		const { systemLogs = [], now } = run.collected.facts;
		for (const [program, [log]] of Map.groupBy(systemLogs, ({ container }) => container)) {
			const changed = systemLogs.map(each => (each === log ? { ...each, lines: writeErrors(now) } : each));
			const report = judgeAgain(run, { ...run.collected.facts, systemLogs: changed });
			assert.ok(
				jsonReportOf(report, '1').anomalies?.items.some(({ text }) => text.includes(error)),
				program,
			);
			assert.equal(decideVerdict(report).exitCode, code, program);
			count(`an unknown error of ${program}`);
		}
	},
};
