import assert from 'node:assert/strict';
import type { Invariant } from '../invariant.ts';

export const calmLogs: Invariant = {
	title: 'A drill without a fault has no error that goes on',
	check({ drill, access, run }, count) {
		if (access !== 'ssh' || drill.faults.length > 0) return;
		count('no fault');
		assert.equal(run.report.anomalies, undefined);
	},
};
