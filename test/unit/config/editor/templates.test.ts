import assert from 'node:assert/strict';
import { withTabStops } from '../../../../src/config/editor/completion-item.ts';
import { listKubeadmTemplates } from '../../../../src/config/editor/skeletons.ts';
import { findings } from '../lint-of.ts';

describe('The templates for a kubeadm file', () => {
	it('describe a whole cluster with its kubelets, a node that joins, or only the kubelets', () => {
		const whole = ['ClusterConfiguration', 'InitConfiguration', 'KubeletConfiguration'];
		assert.deepEqual(
			listKubeadmTemplates({}).map(({ kinds }) => kinds),
			[whole, whole, ['JoinConfiguration'], ['KubeletConfiguration']],
		);
	});

	for (const [kubernetes, head] of [
		['v1.34.3', /^apiVersion: kubeadm.k8s.io\/v1beta4\n.*\nkubernetesVersion: v1.34.3\n/],
		['v1.30.4+vendor.1', /^apiVersion: kubeadm.k8s.io\/v1beta3\n.*\nkubernetesVersion: v1.30.4\n/],
	] as const) {
		it(`are for the version ${kubernetes} of a cluster, and have no error`, () => {
			const texts = listKubeadmTemplates({ kubernetes }).map(({ snippet }) => withTabStops(snippet).insert);
			assert.match(texts[0], head);
			assert.deepEqual(
				texts.flatMap(text => findings(text, { kubernetes })).filter(({ severity }) => severity === 'error'),
				[],
			);
		});
	}
});
