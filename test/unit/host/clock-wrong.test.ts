// A model: the facts of a recording of the kubeadm lab, with the clock of one host moved.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readNodeRecordings } from '../../cluster/node-recordings.ts';
import { runInProcess } from '../../support/run-in-process.ts';
import { makeTempDir } from '../../support/temp-dir.ts';

describe('host/clock-wrong', () => {
	it('explains that the clocks of the members differ', async () => {
		const offsetMs = 400 * 86_400_000;
		const recording = JSON.parse(readNodeRecordings().healthy ?? '');
		const { state } = recording.facts.hosts[0];
		state.now += offsetMs;
		state.clockOffsetMs = offsetMs;
		recording.facts.clocks[0].answer.offsetMs = offsetMs;
		const folder = makeTempDir('clock');
		writeFileSync(join(folder, 'recording.json'), JSON.stringify(recording));

		const { stdout } = await runInProcess(['diagnose', '--replay', 'recording.json', '--format', 'json'], folder);
		const [first] = JSON.parse(stdout).causes;
		assert.equal(first.cause, 'host/clock-wrong');
		assert.ok(first.explains.some(({ check }: { check: string }) => check === 'etcd/clock-offset'));
	});
});
