import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { k3sIncidents, k3sRecordingPath } from '../../support/k3s-incidents.ts';
import { runInProcess } from '../../support/run-in-process.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';

describe('The recordings of servers with a double of K3s', () => {
	let dir: string;
	before(() => (dir = makeTempDir('k3s')));
	after(() => removeTempDir(dir));

	for (const incident of ['healthy', 'other-address', 'stopped', 'server-lost', 'quorum-lost'] as const) {
		it(incident, async () => {
			writeFileSync(join(dir, 'recording.json'), gunzipSync(readFileSync(k3sRecordingPath(incident))));
			const { stdout } = await runInProcess(['diagnose', '--replay', 'recording.json', '--format', 'json'], dir);
			k3sIncidents[incident](JSON.parse(stdout));
		});
	}
});
