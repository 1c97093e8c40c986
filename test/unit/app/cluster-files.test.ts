import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openClusterFiles } from '../../../src/app/cluster-files.ts';
import { judgeRun } from '../../../src/app/judge-at-once.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { findingsOf } from '../../../src/engine/diagnose.ts';
import { identify } from '../../../src/model/members.ts';
import { factsOf, memberOf, now } from '../../support/facts.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';
import { etcdPod } from '../config/parse/sample.ts';

describe('The files of a diagnosis on the command line', () => {
	const { name, clientUrls } = memberOf(1);
	const podAt = (url = '') =>
		etcdPod(`--name=${name}`, `--advertise-client-urls=${url}`, '--quota-backend-bytes=12345678');
	let dir: string;

	beforeEach(() => (dir = makeTempDir('cluster-files')));
	afterEach(() => removeTempDir(dir));

	async function diagnose(texts: Record<string, string>, isNamed: boolean) {
		for (const [file, text] of Object.entries(texts)) writeFileSync(join(dir, file), text);
		const { specs, ownFiles, place } = await openClusterFiles([dir], isNamed, AbortSignal.timeout(60_000));
		const collected = { facts: identify(factsOf({ manifests: specs })), gaps: {} };
		const run = judgeRun(collected, { name: '' }, { settings: defaultSettings, only: [], ownFiles }, now);
		const report = await place(run);
		const files = findingsOf(report).flatMap(({ location }) => location?.file.split(/[/\\]/).at(-1) ?? []);
		return { files: [...new Set(files)], text: JSON.stringify(findingsOf(report)), notes: report.notes.join() };
	}

	it('are those of the cluster if a named folder has two', async () => {
		const { files, text, notes } = await diagnose(
			{ 'a.yaml': podAt('http://10.9.0.1:2379'), 'b.yaml': podAt(clientUrls[0]) },
			true,
		);
		assert.deepEqual(files, ['b.yaml']);
		assert.doesNotMatch(text, /10\.9\.0\.1/);
		assert.match(notes, /a\.yaml is not used.*10\.9\.0\.1/);
	});

	it('include a named file that differs, but not the files of this machine for another cluster', async () => {
		const texts = { 'a.yaml': podAt('http://10.9.0.1:2379') };
		assert.deepEqual((await diagnose(texts, true)).files, ['a.yaml']);
		const { files, text } = await diagnose(texts, false);
		assert.deepEqual(files, []);
		assert.doesNotMatch(text, /file-differs/);
	});
});
