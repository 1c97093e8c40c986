import { configCheck } from '../../analysis/config-check.ts';
import { problemAt, textsAt } from '../../analysis/config-tree.ts';
import { parseAddress, parseSubnet } from '../../../base/formats/ip.ts';
import { t } from '../../../base/localize.ts';
import { portRangeOf, typeProblem } from '../../schema/flags/value-types.ts';

const address = [parseAddress, '10.0.0.10'] as const;
const subnet = [parseSubnet, '10.42.0.0/16'] as const;

/** How each item of a setting is parsed, and an example. */
const formats: Readonly<Record<string, readonly [parse: (item: string) => unknown, example: string]>> = {
	'cluster-cidr': subnet,
	'cluster-dns': address,
	'etcd-s3-endpoint': [item => !item.includes('://'), 's3.example.com:9000'],
	'node-external-ip': address,
	'node-ip': address,
	'node-taint': [item => typeProblem('taints', item) === undefined, 'CriticalAddonsOnly=true:NoExecute'],
	'service-cidr': subnet,
	'service-node-port-range': [portRangeOf, '30000-32767'],
};

/** K3s and RKE2 do not start with an invalid address, range or taint, and upload no snapshots to an endpoint with a scheme. */
export default configCheck({
	id: 'config/k3s-value-invalid',
	title: 'K3s or RKE2 setting has an invalid value',
	remedy: 'Use the format of the example.',
	// Source: pkg/cli/server and pkg/etcd/s3 of K3s.
	severity: 'error',
	kinds: ['k3s'],
	*each(root) {
		for (const [key, [parse, example]] of Object.entries(formats)) {
			for (const site of textsAt(root, key, `${key}.*`)) {
				const wrong = site.text.split(',').find(item => item.trim() !== '' && !parse(item.trim()));
				if (wrong !== undefined) {
					yield problemAt(site, t('"{0}" is not valid here. Example: {1}.', wrong, example));
				}
			}
		}
	},
});
