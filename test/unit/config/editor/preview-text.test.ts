import assert from 'node:assert/strict';
import { findControlPlaneStarts } from '../../../../src/config/editor/control-plane-starts.ts';
import { findLineLinks, findMarkedRows, formatPreview } from '../../../../src/config/editor/preview-text.ts';
import { formatChanges } from '../../../../src/config/kubeadm/render-text.ts';
import { renderControlPlanes } from '../../../../src/config/kubeadm/render.ts';
import { cluster, fileOf } from './file-of.ts';

const text = cluster(
	'v1beta4',
	'kubernetesVersion: v1.36.2',
	'scheduler:',
	'  extraArgs:',
	'    - { name: v, value: "2" }',
	'    - { name: vmodule, value: "a # 99" }',
);

function preview(problem?: string): string {
	const rendering = renderControlPlanes(fileOf(text), {});
	assert.ok('controlPlanes' in rendering);
	return formatPreview('kubeadm.yaml', rendering.controlPlanes, [], problem);
}

describe('The preview of a control plane', () => {
	it('says in its first line that it is outdated, and moves no other line', () => {
		const [first, ...others] = preview('It is not\nvalid.').split('\n');
		assert.equal(first, '# This is the last valid result. It is not valid.');
		assert.deepEqual(others, preview().split('\n').slice(1));
	});

	it('has equal changes once for all contexts of a cluster', () => {
		const rendering = renderControlPlanes(fileOf(text), {});
		assert.ok('controlPlanes' in rendering);
		const comparisons = ['a', 'b'].map(title => ({ title, changes: '# none\n' }));
		assert.match(formatPreview('f', rendering.controlPlanes, comparisons), /^.*\n\n# a\n# b\n# none\n\n# Static/);
	});

	it('marks what the file sets, but with a cluster only the differences', () => {
		const rendering = renderControlPlanes(fileOf(text), {});
		assert.ok('controlPlanes' in rendering);
		const change = { component: 'kube-scheduler', kind: 'flag', name: 'v', from: '1', to: '2', lines: [6] } as const;
		const changes = formatChanges([{ node: 'cp-1', components: [], changes: [change], kept: [change] }], ['A note.']);
		const marked = (shown: string) =>
			Object.values(findMarkedRows(shown)).map(rows =>
				rows.map(row => shown.split('\n')[row].replace(/ +# line.*/, '')),
			);
		assert.deepEqual(marked(formatPreview('f', rendering.controlPlanes, [{ title: 'a', changes }])), [
			['#   + kube-scheduler --v=2'],
			['#   - kube-scheduler --v=1'],
		]);
		assert.ok(marked(preview())[0].includes('  - --v=2'));
	});

	it('links the values of the file to their lines, and nothing else', () => {
		const shown = preview();
		const links = findLineLinks(shown).map(({ start, end, line }) => `${line} ${shown.slice(start, end)}`);
		assert.deepEqual(
			links.filter(link => !link.startsWith('3 ')),
			['6 --v=2', '6 6', '7 "--vmodule=a # 99"', '7 7'],
		);
		assert.ok(links.includes('3 image: registry.k8s.io/kube-scheduler:v1.36.2'));
	});

	it('is offered above each of its documents, also while a line is half typed', () => {
		const kubelet = 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n---\n';
		assert.deepEqual(findControlPlaneStarts(fileOf(kubelet + text)), [kubelet.length]);
		assert.deepEqual(findControlPlaneStarts(fileOf(`${kubelet}${text}net\nb: "`)), [kubelet.length]);
		assert.deepEqual(findControlPlaneStarts(fileOf(kubelet)), []);
	});
});
