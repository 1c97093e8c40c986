import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, scalarOf, setFix, sitesAt, type ScalarSite } from '../../analysis/config-tree.ts';
import { nearest } from '../../../base/nearest.ts';
import { t } from '../../../base/localize.ts';

const words: readonly { readonly path: readonly string[]; readonly known: readonly string[] }[] = [
	{ path: ['nodes', '*', 'role'], known: ['control-plane', 'worker'] },
	{ path: ['networking', 'ipFamily'], known: ['ipv4', 'ipv6', 'dual'] },
	{ path: ['networking', 'kubeProxyMode'], known: ['iptables', 'nftables', 'ipvs', 'none'] },
];

/** kind validates these fields before it creates a node. */
export default configCheck({
	id: 'config/kind-cluster-invalid',
	title: 'kind cluster configuration is invalid',
	remedy: 'Use one of these values.',
	// Source: pkg/internal/apis/config/validate.go of kind.
	severity: 'error',
	kinds: ['kind/Cluster'],
	fixIsRemedy: true,
	*each(root) {
		for (const { path, known } of words) {
			for (const site of sitesAt(root, path).flatMap(each => scalarOf(each) ?? [])) {
				if (site.text !== '' && !known.includes(site.text)) {
					yield* wrong(site, known);
				}
			}
		}
		const planes = sitesAt(root, ['nodes', '*']).flatMap(node => {
			const role = scalarOf(fieldAt(node, 'role'));
			return role?.text === 'control-plane' ? [role] : [];
		});
		const last = planes.at(-1);
		if (last && planes.length % 2 === 0) {
			const message = t(
				'With {0} members, {1} can fail: no more than with {2}.',
				planes.length,
				planes.length / 2 - 1,
				planes.length - 1,
			);
			yield problemAt(last, message, { severity: 'info', remedy: t('Use an odd number of control plane nodes.') });
		}
	},
});

function* wrong(site: ScalarSite, known: readonly string[]) {
	const meant = nearest(site.text, known);
	const fix = meant === undefined ? undefined : setFix(t('Use "{0}"', meant), site, meant);
	yield problemAt(site, t('"{0}" is not supported. Supported values: {1}.', site.text, known.join(', ')), { fix });
}
