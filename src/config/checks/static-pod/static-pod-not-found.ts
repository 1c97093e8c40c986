import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, isOpaque, problemAt, scalarOf, setFix, type Site } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { etcdProcessesOf } from '../../schema/components.ts';

const annotation = 'kubeadm.kubernetes.io/etcd.advertise-client-urls';
const labels = { component: 'etcd', tier: 'control-plane' };

/** kubeadm finds members by namespace and labels. Without them, joining or leaving nodes do not see the member. */
export default configCheck({
	id: 'config/static-pod-not-found',
	title: 'kubeadm cannot find the etcd pod',
	remedy: 'Set the namespace kube-system and the labels component: etcd and tier: control-plane.',
	// Source: getRawEtcdEndpointsFromPodAnnotation of kubeadm.
	severity: 'warning',
	kinds: ['static-pod'],
	fixIsRemedy: true,
	*each(root, around) {
		const metadata = fieldAt(root, 'metadata');
		if (!metadata || !fieldAt(metadata, 'annotations', annotation) || etcdProcessesOf(root, around).length === 0) {
			return;
		}
		yield* judge(metadata, ['namespace'], 'kube-system');
		for (const [name, value] of Object.entries(labels)) {
			yield* judge(metadata, ['labels', name], value);
		}
	},
});

function* judge(metadata: Site, path: readonly string[], expected: string) {
	const site = fieldAt(metadata, ...path);
	if (isOpaque(site) || scalarOf(site)?.text === expected) {
		return;
	}
	const message = t('kubeadm expects {0}: {1}.', path.join('.'), expected);
	const fix = scalarOf(site) && site ? setFix(t('Use "{0}"', expected), site, expected) : undefined;
	yield problemAt(site ?? metadata, message, { part: site ? 'value' : 'key', fix });
}
