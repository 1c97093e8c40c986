import { configCheck } from '../../analysis/config-check.ts';
import { problemAt, textsAt } from '../../analysis/config-tree.ts';
import { overlap, parseSubnet } from '../../../base/formats/ip.ts';
import { t } from '../../../base/localize.ts';

/** Pods and Services need separate address ranges. If they overlap, some of them are not reachable. */
export default configCheck({
	id: 'config/cluster-api-network-invalid',
	title: 'Cluster network CIDR blocks are invalid',
	remedy: 'Use CIDR blocks that do not overlap, for example 192.168.0.0/16 for pods and 10.96.0.0/12 for Services.',
	// Source: the webhook of Cluster.
	severity: 'error',
	kinds: ['cluster-api/Cluster'],
	*each(root) {
		const pods = textsAt(root, 'spec.clusterNetwork.pods.cidrBlocks.*');
		const services = textsAt(root, 'spec.clusterNetwork.services.cidrBlocks.*');
		for (const site of [...pods, ...services]) {
			if (!parseSubnet(site.text)) {
				yield problemAt(site, t('"{0}" is not a valid CIDR block.', site.text));
			}
		}
		for (const site of services) {
			const block = parseSubnet(site.text);
			const other = pods.find(({ text }) => {
				const own = parseSubnet(text);
				return block && own && overlap(block, own);
			});
			if (other) {
				yield problemAt(site, t('{0} overlaps the pod CIDR block {1}.', site.text, other.text), {
					severity: 'warning',
				});
			}
		}
	},
});
