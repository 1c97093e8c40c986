import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { explain } from '../../../src/engine/explain.ts';
import type { Distribution } from '../../../src/model/kubernetes.ts';
import { parseRecording } from '../../../src/report/recording.ts';
import { asLocal, reportOf, Trial } from '../../support/plan-trial.ts';
import { listTroubledClusters } from '../../support/troubled-clusters.ts';

describe('A printed command of Quorum is accepted by its plan', function () {
	this.timeout(240_000);

	it('in the recordings of releases', () => {
		const trial = new Trial();
		const paths = globSync('test/released/*/recording*.gz');
		for (const path of paths) {
			trial.judge(path, asLocal(parseRecording(gunzipSync(readFileSync(path)).toString()).facts));
		}
		assert.ok(paths.length > 0);
		assert.deepEqual(trial.refused, []);
	});

	it('so a new member that started with the state new is not replaced, but started again', () => {
		const all = listTroubledClusters();
		for (const size of [1, 3]) {
			const facts = all.get(`${size}: nothing, added voter with state new`) ?? {};
			const [cause, ...others] = explain(reportOf(facts)).causes;
			const steps = cause?.steps.filter(({ kind }) => kind !== 'manual') ?? [];
			assert.deepEqual([cause?.cause, others], ['etcd/own-cluster', []]);
			assert.deepEqual(
				steps.map(({ kind, commands = [] }) => commands[0]?.split(' ')[0] ?? kind),
				['stop', 'mv', 'start'],
			);
			assert.match(steps.at(-1)?.text ?? '', /state=existing.*,NAME=http.*Replace NAME/);
		}
	});

	for (const distribution of ['unknown', 'k3s', 'rke2', 'talos', 'openshift'] satisfies Distribution[]) {
		const tag = distribution === 'unknown' || distribution === 'k3s' ? '' : ' @release';
		it(`with any two troubles, if the installation is ${distribution}${tag}`, () => {
			const trial = new Trial();
			for (const [name, facts] of listTroubledClusters()) {
				trial.judge(name, { ...facts, etcdAccess: { evidence: '', steps: [], distribution } });
			}
			assert.deepEqual(trial.refused, []);
			assert.ok(['alarm disarm', 'alarm resolve', 'defrag', 'member remove'].every(each => trial.tried.has(each)));
		});
	}
});
