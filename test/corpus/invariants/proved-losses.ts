import assert from 'node:assert/strict';
import { hasQuorum, listUnprovedLosses } from '../../support/data-loss.ts';
import type { Invariant } from '../invariant.ts';

export const provedLosses: Invariant = {
	title: 'A step that discards data is marked, and needs a quorum or a check',
	check({ run, report }) {
		// A run also has the candidates that are not shown.
		const causes = run?.report.causes ?? report.causes ?? [];
		assert.deepEqual(listUnprovedLosses(causes, run !== undefined && hasQuorum(run.collected.facts)), []);
	},
};
