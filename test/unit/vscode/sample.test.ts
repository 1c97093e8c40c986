import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { replay } from '../../../src/app/runs/replay.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { findingsOf } from '../../../src/engine/diagnose.ts';
import { findingsIn, parseManifests } from '../../../src/vscode/manifests.ts';
import type { Source } from '../../../src/vscode/session.ts';

const source: Source = { key: 'sample', name: 'sample', kind: 'recording', skipVerify: false };

async function openSample() {
	const files = globSync('media/sample/*.yaml').map(path => ({
		path,
		uri: `file:///${path}`,
		text: readFileSync(path, 'utf8'),
	}));
	const manifests = await parseManifests(files);
	const recording = readFileSync('media/sample/recording.json', 'utf8');
	const run = replay(recording, { settings: defaultSettings, only: [] }, manifests.specs);
	return { files, run: await manifests.place(run, source) };
}

describe('The bundled sample', () => {
	it('has problems on the lines of its manifests', async () => {
		const { run } = await openSample();
		const findings = findingsOf(run.report);
		const ids = findings.map(({ check }) => check);
		for (const id of ['etcd/learner-not-promoted', 'etcd/quota-near-limit', 'etcd/database-fragmented']) {
			assert.ok(ids.includes(id), id);
		}
		assert.deepEqual(
			findings.filter(({ location }) => !location?.file.startsWith('media/sample/')),
			[],
		);
	});

	it('contains nothing about the machine that created it', () => {
		assert.doesNotMatch(readFileSync('media/sample/recording.json', 'utf8'), /"\/(home|root|tmp|work|Users)\b/);
	});
});

describe('Findings in an edited file', () => {
	const id = 'etcd/quota-near-limit';

	it('move with their flag', async () => {
		const { files, run } = await openSample();
		const before = findingsOf(run.report).find(({ check }) => check === id)?.location;
		const edited = files.map(file => ({ ...file, text: `# one\n# two\n${file.text}` }));
		const after = (await findingsIn(edited, run)).find(({ check }) => check === id)?.location;
		assert.deepEqual(after, before && { ...before, line: before.line + 2, endLine: before.endLine + 2 });
	});

	it('are removed by a suppression comment and return without it', async () => {
		const { files, run } = await openSample();
		const file = findingsOf(run.report).find(({ check }) => check === id)?.location?.file;
		const edited = files.map(each =>
			each.path === file ? { ...each, text: `# quorum-ignore-file: ${id}\n${each.text}` } : each,
		);
		assert.ok(!(await findingsIn(edited, run)).some(({ check }) => check === id));
		assert.ok((await findingsIn(files, run)).some(({ check }) => check === id));
	});

	it('are still reported if their file was deleted', async () => {
		const { run } = await openSample();
		const found = (await findingsIn([], run)).find(({ check }) => check === id);
		assert.ok(found);
		assert.equal(found.location, undefined);
	});
});
