import { goDuration } from '../../base/formats/go-duration.ts';
import { t } from '../../base/localize.ts';
import { isPlaceholder } from '../../base/placeholder.ts';
import { withoutKnownSecrets } from '../../base/secrets.ts';
import { fieldsOf, isSet, itemSites, type Site } from '../analysis/config-tree.ts';
import { valueOfField } from '../schema/settings.ts';
import { unknownFieldsOf } from '../schema/unknown-fields.ts';

/** What kubeadm writes if its configuration lacks the field. Source: `componentconfigs/kubelet.go` of kubeadm. */
export const kubeletDefaults: ReadonlyMap<string, string> = new Map([
	['authentication.anonymous.enabled', 'false'],
	['authentication.webhook.enabled', 'true'],
	['authorization.mode', 'Webhook'],
	['healthzBindAddress', '127.0.0.1'],
	['healthzPort', '10248'],
	['rotateCertificates', 'true'],
	['staticPodPath', '/etc/kubernetes/manifests'],
]);

/** kubeadm takes these from other settings, or from the node. */
const derived =
	/^(?:authentication\.x509\.|clusterD\w+=|cgroupDriver=systemd$|resolvConf=\/run\/systemd\/resolve\/resolv\.conf$|logging\..*=0$)/;

/** Whether kubeadm writes this value also if its configuration lacks the field. */
export function isWrittenAnyway(name: string, value: string): boolean {
	return value === '0s' || kubeletDefaults.get(name) === value || derived.test(`${name}=${value}`);
}

/** The values of a KubeletConfiguration by their paths, without the fields that can have a login. */
export function readKubeletFields(root: Site): Record<string, string> {
	return Object.fromEntries(listLeaves(root).map(site => [site.path.join('.'), readLeaf(site)]));
}

export function listLeaves(root: Site): Site[] {
	const ignored = new Set([...unknownFieldsOf(root)].map(({ site }) => site.node));
	const below = (site: Site): Site[] =>
		site.node.kind === 'map'
			? fieldsOf(site)
					.filter(({ node }) => !ignored.has(node))
					.flatMap(below)
			: [site];
	return below(root).filter(
		site => isSet(site) && !/^(?:apiVersion|kind|staticPodURL|containerRuntimeEndpoint)/.test(String(site.path[0])),
	);
}

function readLeaf(site: Site): string {
	const { node } = site;
	if (node.kind === 'scalar') {
		return withoutKnownSecrets(valueOfField(node));
	}
	const fields = fieldsOf(site)
		.filter(isSet)
		.map(each => `${each.key}=${readLeaf(each)}`);
	return [...itemSites(site).map(readLeaf), ...fields.sort()].join(', ');
}

export interface LostField {
	readonly name: string;
	readonly value: string;
	readonly site: Site;
	readonly message: string;
}

/** The fields in the file of a kubelet that are not among those from which kubeadm writes it. */
export function findLostFields(ofNode: Site, kept: Readonly<Record<string, string>>): LostField[] {
	return listLeaves(ofNode).flatMap(site => {
		const name = site.path.join('.');
		const value = readLeaf(site);
		const wanted = kept[name] ?? kubeletDefaults.get(name);
		const isKept =
			wanted === undefined
				? isWrittenAnyway(name, value)
				: wanted === value || [wanted, value].some(isPlaceholder) || (goDuration(wanted) ?? NaN) === goDuration(value);
		const message =
			wanted === undefined || wanted === '0s'
				? t('The next kubeadm upgrade removes {0} from {1}.', name, 'kubelet')
				: t('The next kubeadm upgrade sets {0} of {1} to {2}.', name, 'kubelet', wanted);
		return isKept ? [] : { name, value, site, message };
	});
}

export function describeKeepingField(): string {
	return t(
		'If all nodes need it, add it to the ConfigMap kubelet-config. For one node, use a patch for kubeletconfiguration, and give --patches to each upgrade.',
	);
}
