import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withTabStops } from '../../../src/config/editor/completion-item.ts';
import { listKubeadmTemplates, skeletonsAt } from '../../../src/config/editor/skeletons.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';
import { kubeadmOf } from './oracle.ts';
import { runPhases } from './run-phases.ts';
import { validate } from './validate.ts';

describe('The skeletons for an empty file', () => {
	let dir: string;
	before(() => (dir = makeTempDir('skeletons')));
	after(() => removeTempDir(dir));

	for (const [minor, targets] of [
		['1.38', {}],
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

	it('make templates of a cluster from which kubeadm writes the control plane', async () => {
		const templates = listKubeadmTemplates({ kubernetes: '1.34.3' }).filter(({ kinds }) => kinds.length > 1);
		assert.equal(templates.length, 2);
		for (const [index, { snippet }] of templates.entries()) {
			const root = join(dir, String(index));
			await runPhases(await kubeadmOf('1.34'), root, withTabStops(snippet).insert, ['control-plane apiserver']);
			assert.match(readFileSync(join(root, 'etc/kubernetes/manifests/kube-apiserver.yaml'), 'utf8'), /:v1\.34\.3\n/);
		}
	});
});
