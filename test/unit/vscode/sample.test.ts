import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { replay } from '../../../src/app/runs/replay.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { findingsOf } from '../../../src/engine/diagnose.ts';
import { parseFiles, specsOf, type SourceFile } from '../../../src/config/parse/index.ts';
import { healthOf } from '../../../src/report/health.ts';
import { placedAgain, placedIn } from '../../../src/vscode/files/own-files.ts';
import type { SessionRun, Source } from '../../../src/vscode/session.ts';

const source: Source = { key: 'sample', name: 'sample', kind: 'recording', skipVerify: false };

function openSample() {
	const files = globSync('media/sample/*.yaml').map(path => ({
		path,
		uri: `file:///${path}`,
		text: readFileSync(path, 'utf8'),
		isOwn: true,
	}));
	const set = parseFiles(files);
	const recording = readFileSync('media/sample/recording.json', 'utf8');
	const run = replay(recording, { settings: defaultSettings, only: [] }, specsOf(set));
	return {
		files,
		run: placedIn({ ...run, judged: run.report, source, files: new Map() }, set, files),
	};
}

function findingsIn(files: readonly SourceFile[], run: SessionRun) {
	return findingsOf(placedAgain(run, parseFiles(files)).report);
}

describe('The bundled sample', () => {
	it('has problems on the lines of its manifests', () => {
		const { run } = openSample();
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

	it('tells the story of the quota first', () => {
		assert.match(healthOf(openSample().run.report).sentence, /^Writes will fail .* space quota/);
	});

	it('contains nothing about the machine that created it', () => {
		assert.doesNotMatch(readFileSync('media/sample/recording.json', 'utf8'), /"\/(home|root|tmp|work|Users)\b/);
	});
});

describe('Findings in an edited file', () => {
	const id = 'etcd/quota-near-limit';

	it('move with their flag', () => {
		const { files, run } = openSample();
		const before = findingsOf(run.report).find(({ check }) => check === id)?.location;
		const edited = files.map(file => ({ ...file, text: `# one\n# two\n${file.text}` }));
		const after = findingsIn(edited, run).find(({ check }) => check === id)?.location;
		assert.deepEqual(after, before && { ...before, line: before.line + 2, endLine: before.endLine + 2 });
	});

	it('are removed by a suppression comment and return without it', () => {
		const { files, run } = openSample();
		const file = findingsOf(run.report).find(({ check }) => check === id)?.location?.file;
		const edited = files.map(each =>
			each.path === file ? { ...each, text: `# quorum-ignore-file: ${id}\n${each.text}` } : each,
		);
		assert.ok(!findingsIn(edited, run).some(({ check }) => check === id));
		assert.ok(findingsIn(files, run).some(({ check }) => check === id));
	});

	it('are still reported if their file was deleted', () => {
		const { run } = openSample();
		const found = findingsIn([], run).find(({ check }) => check === id);
		assert.ok(found);
		assert.equal(found.location, undefined);
	});
});
