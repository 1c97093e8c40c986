import assert from 'node:assert/strict';
import { record } from '../../../src/app/runs/record.ts';
import { replay } from '../../../src/app/runs/replay.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { findingsOf } from '../../../src/engine/report.ts';
import type { Invariant } from '../invariant.ts';

const outline = ({ report }) => ({
	causes: report.causes.map(({ cause, because, location }) => [cause, because, location?.file, location?.line]),
	findings: findingsOf(report).map(({ check, location }) => [check, location?.file, location?.line]),
});

export const maskedFiles: Invariant = {
	title: 'The masked files of a node give the same causes and lines',
	check({ name, run }, count) {
		if (!name.startsWith('recording/nodes/')) return;
		count('masked files');
		const masked = record(run, { quorum: '1', skipVerify: false, anonymize: false });
		assert.deepEqual(outline(replay(masked, { settings: defaultSettings, only: [] })), outline(run));
	},
};
