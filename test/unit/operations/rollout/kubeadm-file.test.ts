import assert from 'node:assert/strict';
import { lintRollout, readKubeadmFile } from '../../../../src/operations/rollout/kubeadm-file.ts';

const cluster = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: v1.34.3\n';
const kubelet = 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n';
const init = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\nnodeRegistation: {}\n';
const proxy = 'apiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\n';
const typo = 'scheduler:\n  extraArgs:\n  - {name: leader-elekt, value: "true"}\n';
const read = (...documents: string[]) => readKubeadmFile({ name: 'own.yaml', text: documents.join('---\n') });

describe('The file of a rollout', () => {
	it('has its two documents, and says which others stay out', () => {
		const file = read('# Production\n', init, cluster, proxy, kubelet, '');
		assert.deepEqual([file.cluster.trim(), file.kubelet.trim()], [cluster.trim(), kubelet.trim()]);
		assert.deepEqual(file.notes, ['Not rolled out: KubeProxyConfiguration.']);
	});

	it('is refused without them, with one of them twice, or with invalid YAML', () => {
		assert.throws(() => read(init), /own\.yaml has neither/);
		assert.throws(() => read(''), /own\.yaml has neither/);
		assert.throws(() => read(cluster, cluster), /more than one ClusterConfiguration/);
		assert.throws(() => read(init, `${cluster}dns:\n\timageTag: v1\n`), /own\.yaml:9: .*\btab/i);
	});

	it('is refused for an error of lint, in its line, unless the cluster has it too or its document stays out', () => {
		const check = (present: string, ...documents: string[]) =>
			lintRollout({ cluster: present, kubelet }, [read(...documents).source], { kubernetes: '1.34.3' });
		assert.throws(() => check(cluster, init, cluster + typo), /\nown\.yaml:10: .*leader-elekt[^\n]*$/);
		check(cluster + typo, init, cluster + typo);
	});

	describe('with a flag that lint warns of', () => {
		const lint = (present: string, text: string) =>
			lintRollout({ cluster: present, kubelet }, [read(text).source], { kubernetes: '1.34.3' }).map(each => each.check);

		it('has the warning, unless the cluster has it too', () => {
			const unsafe = `${cluster}etcd:\n  local:\n    extraArgs:\n    - {name: unsafe-no-fsync, value: "true"}\n`;
			assert.deepEqual(lint(cluster, unsafe), ['config/etcd-unsafe-setting']);
			assert.deepEqual(lint(unsafe, unsafe), []);
		});

		it('is refused if it breaks kubeadm, with the value that works', () => {
			const locked = `${cluster}apiServer:\n  extraArgs:\n  - {name: authorization-mode, value: Node}\n`;
			assert.throws(() => lint(cluster, locked), /own\.yaml:6: .*"Node,RBAC"/);
			assert.deepEqual(lint(locked, locked), []);
		});
	});
});
