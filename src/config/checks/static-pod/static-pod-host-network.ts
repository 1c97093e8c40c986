import { configCheck } from '../../analysis/config-check.ts';
import { booleanOf, fieldAt, isOpaque, problemAt, textAt, type Site } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { etcdProcessesOf } from '../../schema/components.ts';

/** Members and API servers connect to etcd at the address of its node. The pod network is not available before etcd runs. */
export default configCheck({
	id: 'config/static-pod-host-network',
	title: 'etcd pod does not use the host network',
	remedy: 'Set hostNetwork: true in the pod spec.',
	severity: 'warning',
	kinds: ['static-pod'],
	*each(root, around) {
		const spec = fieldAt(root, 'spec');
		const site = spec && fieldAt(spec, 'hostNetwork');
		if (
			spec &&
			isOfControlPlane(root) &&
			etcdProcessesOf(root, around).length > 0 &&
			!isOpaque(site) &&
			!booleanOf(site)
		) {
			const edit = {
				document: root.document.id,
				kind: 'insert',
				path: ['spec'],
				key: 'hostNetwork',
				value: true,
			} as const;
			const fix = site ? undefined : { title: t('Add {0}', 'hostNetwork: true'), edits: [edit] };
			yield problemAt(site ?? spec, t("etcd is not reachable at the node's address."), { part: 'key', fix });
		}
	},
});

/** Clients connect to other pods through a Service. */
function isOfControlPlane(root: Site): boolean {
	return (
		textAt(root, 'metadata', 'namespace') === 'kube-system' ||
		textAt(root, 'metadata', 'labels', 'tier') === 'control-plane'
	);
}
