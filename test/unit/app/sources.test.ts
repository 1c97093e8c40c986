import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { ownFilesIn } from '../../../src/app/own-files.ts';
import { diagnose } from '../../../src/app/sources/diagnose.ts';
import type { DiagnosisSource } from '../../../src/app/sources/source.ts';
import { specsOf } from '../../../src/config/parse/index.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { explain } from '../../../src/engine/explain.ts';
import { findingsOf } from '../../../src/engine/report.ts';
import { etcdPod, setOf } from '../config/parse/sample.ts';

const path = 'test/recordings/one-member-down-3.6.json';
const oneFile = setOf({ 'a/etcd.yaml': etcdPod('--name=m2', '--quota-backend-byte=1') });

/** `isOwn` is what the user has said about the file. */
function run(source: DiagnosisSource, isOwn: boolean, set = oneFile) {
	const files = { specs: specsOf(set), ownFiles: ownFilesIn(set, () => () => isOwn) };
	const options = { timeoutMs: 2000, windowMs: 0, deep: false, settings: defaultSettings, only: [], files };
	const host = { signal: new AbortController().signal, progress: () => undefined, bug: assert.ifError, env: {} };
	return diagnose(source, options, host);
}

describe('The diagnosis of a source', () => {
	const sources: Record<string, DiagnosisSource> = {
		'a recording in a file': { kind: 'recording', path },
		'the text of a recording': { kind: 'recording', text: readFileSync(path, 'utf8') },
		'output of etcdctl': { kind: 'import', paths: ['test/cases/endpoint-status-with-nospace/input/status.json'] },
	};
	for (const [name, source] of Object.entries(sources)) {
		it(`has the errors in the cluster's own files, and no others, for ${name}`, async () => {
			const hasError = async (isOwn: boolean) =>
				findingsOf((await run(source, isOwn)).report).some(({ check }) => check === 'config/etcd-flag-unknown');
			assert.deepEqual([await hasError(true), await hasError(false)], [true, false]);
		});
	}

	it('names the error in the file of the member that is down, also if all members share a folder', async () => {
		const pods = ['m0', 'm1', 'm2'].map(name => [`all/${name}.yaml`, etcdPod(`--name=${name}`, `--only-${name}=1`)]);
		const { report } = await run({ kind: 'recording', path }, true, setOf(Object.fromEntries(pods)));
		const down = report.members.find(({ reachable }) => !reachable)?.name;
		assert.deepEqual(
			explain(report).causes.map(({ because }) => because),
			[`etcd on ${down} cannot start: etcd has no flag "only-${down}"`],
		);
	});

	it('replaces the settings in a recording only by files of its cluster', async () => {
		const recording = JSON.parse(readFileSync(path, 'utf8'));
		recording.facts.manifests = [{ document: 'recorded', component: 'etcd', memberName: 'm0', flags: {} }];
		const members = async (isOwn: boolean) => {
			const { collected } = await run({ kind: 'recording', text: JSON.stringify(recording) }, isOwn);
			return collected.facts.manifests?.map(({ memberName }) => memberName);
		};
		assert.deepEqual([await members(true), await members(false)], [['m2'], ['m0']]);
	});
});
