import assert from 'node:assert/strict';
import { diagnoseOnce } from '../../corpus/judge-input.ts';
import { unpackEvidence } from '../../drills/replay.ts';
import { keptFolder, readDrill } from '../../drills/store.ts';
import { readScenario } from '../../support/recordings.ts';
import { runInProcess } from '../../support/run-in-process.ts';
import { makeTempDir } from '../../support/temp-dir.ts';

function readWithFiles(scenario: string) {
	const { 'recording.json': recording, ...files } = readScenario(scenario);
	return { recording, files };
}

/** `inspect` can report the present time. */
const withoutTime = (json: string) => json.replace(/"takenAt":"[^"]+"/, '');

describe('The one diagnosis of an input of the corpus has the text, JSON and exit code of the command @ci', () => {
	for (const [title, read] of Object.entries({
		'a recording': () => readDrill(keptFolder, 'etcd-1-017').evidence['ssh'],
		'a recording with files': () => readWithFiles('etcd-flag'),
		'saved output': () => readDrill(keptFolder, 'etcd-1-016').evidence['saved'],
	})) {
		it(`for ${title}`, async () => {
			const [evidence, folder] = [read(), makeTempDir('replay')];
			const args = unpackEvidence(evidence, folder);
			const text = await runInProcess(args, folder);
			const json = await runInProcess([...args, '--format', 'json'], folder);
			const once = await diagnoseOnce(evidence);
			assert.equal(once.text(), text.stdout);
			assert.equal(withoutTime(once.json), withoutTime(json.stdout));
			assert.equal(once.code, json.code);
		});
	}
});
