import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { skeletonsAt } from '../../../src/config/editor/skeletons.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';
import { kubeadmOf } from './oracle.ts';
import { validate } from './validate.ts';

describe('The skeletons for an empty file', () => {
	let dir: string;
	before(() => (dir = makeTempDir('skeletons')));
	after(() => removeTempDir(dir));

	for (const [minor, targets] of [
		['1.36', {}],
		['1.30', { kubernetes: '1.30.4' }],
	] as const) {
		it(`are accepted by kubeadm ${minor}`, async () => {
			const kubeadm = await kubeadmOf(minor);
			const skeletons = skeletonsAt('kubeadm', 7, targets)?.items ?? [];
			assert.equal(skeletons.length, 4);
			for (const { label, insert } of skeletons) {
				const file = join(dir, 'kubeadm.yaml');
				writeFileSync(file, insert);
				const { accepts, output } = await validate(kubeadm, file);
				assert.ok(accepts, `${label}: ${output}`);
			}
		});
	}
});
