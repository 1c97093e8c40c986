import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readNodeRecordings } from '../../../cluster/node-recordings.ts';
import { workFaults } from '../../../cluster/node-work-recipes.ts';
import { assertOneCause, workSources } from '../../../cluster/node-work-recordings.ts';
import { runInProcess } from '../../../support/run-in-process.ts';
import { makeTempDir } from '../../../support/temp-dir.ts';

describe('A recording of a fault of all nodes of the kubeadm lab', () => {
	let recordings: Record<string, string>;
	before(() => {
		recordings = readNodeRecordings();
	});

	for (const fault of workFaults) {
		for (const source of workSources) {
			it(`names ${fault.title} once (${fault.name}-${source})`, async () => {
				const recording = recordings[`${fault.name}-${source}`];
				assert.ok(recording, 'There is no recording: run this fault in the lab.');
				const folder = makeTempDir('replay');
				writeFileSync(join(folder, 'recording.json'), recording);
				const { stdout, code } = await runInProcess(
					['diagnose', '--replay', 'recording.json', '--format', 'json'],
					folder,
				);
				assertOneCause(fault, source, JSON.parse(stdout), code);
			});
		}
	}
});
