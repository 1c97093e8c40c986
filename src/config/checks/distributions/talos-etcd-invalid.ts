import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, isSet, itemSites, problemAt, scalarOf, sitesAt, textAt } from '../../analysis/config-tree.ts';
import { parseSubnet } from '../../../base/formats/ip.ts';
import { t } from '../../../base/localize.ts';

/** Talos rejects the whole machine configuration if one setting is not allowed. */
export default configCheck({
	id: 'config/talos-etcd-invalid',
	title: 'Talos rejects a setting of the control plane',
	remedy: 'Configure etcd only on control plane machines, with subnets such as 10.0.0.0/24.',
	// Source: the validation of v1alpha1 in Talos.
	severity: 'error',
	kinds: ['talos'],
	*each(root) {
		for (const volume of sitesAt(root, ['cluster', '*', 'extraVolumes', '*'])) {
			for (const key of ['hostPath', 'mountPath'].filter(name => !isSet(fieldAt(volume, name)))) {
				yield { ...problemAt(volume, t('"{0}" is required.', key), { part: 'key' }), remedy: t('Set "{0}".', key) };
			}
		}
		const etcd = fieldAt(root, 'cluster', 'etcd');
		if (!etcd) {
			return;
		}
		const type = textAt(root, 'machine', 'type');
		if (type === 'worker' || type === 'join') {
			yield problemAt(etcd, t('Worker machines do not run etcd.'), { part: 'key' });
		}
		const subnet = fieldAt(etcd, 'subnet');
		const advertised = fieldAt(etcd, 'advertisedSubnets');
		if (subnet && isSet(subnet) && isSet(advertised)) {
			yield problemAt(subnet, t('"{0}" and "{1}" cannot be used together.', 'subnet', 'advertisedSubnets'), {
				part: 'key',
			});
		}
		const lists = [advertised, fieldAt(etcd, 'listenSubnets')].flatMap(list => (list ? itemSites(list) : []));
		for (const site of [subnet, ...lists].flatMap(each => scalarOf(each) ?? [])) {
			if (site.text !== '' && !parseSubnet(site.text.replace(/^!/, ''))) {
				yield problemAt(site, t('"{0}" is not a valid CIDR block.', site.text));
			}
		}
	},
});
