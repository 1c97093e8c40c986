/** Records media/sample from the demo cluster. Needs a build. Fails if the machine is too busy for a clean recording. */
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { replay } from '../src/app/runs/replay.ts';
import { defaultSettings } from '../src/engine/check.ts';
import { findingsOf } from '../src/engine/report.ts';
import { makeTempDir, removeTempDir } from '../test/support/temp-dir.ts';
import { demo, startDemoCluster } from './demo/cluster.ts';
import { writeDemoFiles } from './demo/workspace.ts';
import { runVisibly } from './setup/exec.mjs';
import { root } from './setup/paths.mjs';

const attempts = 5;
const cluster = await startDemoCluster();
const dir = makeTempDir('sample');
const folder = join(dir, 'manifests');
const recording = join(folder, 'recording.json');

/** Whether the recording has the warnings of the demo, and no others. */
async function recordOnce(): Promise<boolean> {
	// Latencies are counted since the start, which includes the filling of the databases.
	await Promise.all(cluster.members.map(member => member.stop()));
	cluster.members.forEach(member => member.launch());
	await Promise.all(cluster.members.map(member => member.ready()));
	const flags = ['--endpoints', cluster.endpoints.join(','), '--window', '5s', '--record', recording];
	await runVisibly(process.execPath, [join(root, 'dist', 'cli.js'), 'diagnose', ...flags]);
	const { report } = replay(readFileSync(recording, 'utf8'), { settings: defaultSettings, only: [] });
	const found = findingsOf(report).flatMap(({ check, severity }) => (severity === 'info' ? [] : check));
	return found.toSorted().join() === demo.warnings.join();
}

try {
	writeDemoFiles(dir, cluster);
	for (let attempt = 1; !(await recordOnce()); attempt++) {
		if (attempt === attempts) throw new Error('Each recording has other warnings than those of the demo.');
	}
	// Endpoints from the command line have no name.
	writeFileSync(
		recording,
		readFileSync(recording, 'utf8').replace('"connection":{"name":""', '"connection":{"name":"sample"'),
	);
	rmSync(join(root, 'media', 'sample'), { recursive: true });
	cpSync(folder, join(root, 'media', 'sample'), { recursive: true });
} finally {
	await cluster.close();
	removeTempDir(dir);
}
