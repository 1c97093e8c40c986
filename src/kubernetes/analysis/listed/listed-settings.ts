import { removed } from '../../../base/secrets.ts';
import { isObject } from '../../../base/shapes.ts';
import { shapeOf } from '../../../config/schema/config-fields.ts';
import { isInShape, isKubeletField, type FieldPath } from '../../../host/mask/listed-fields.ts';
import { listedValue, masked } from '../../../host/mask/listed.ts';
import { maskYamlFile } from '../../../host/mask/mask-state.ts';
import { listedFields, type ValueRule } from '../../../host/mask/mask-yaml.ts';
import type { KubeObject } from '../../../model/kubernetes.ts';
import { maskCorefile } from './listed-corefile.ts';
import { isListedKubeadmValue } from './listed-kubeadm-fields.ts';

const kubeadmRule: ValueRule = (value, path, sibling) => {
	const list = path.findIndex(key => /^extra(?:Args|Envs|Volumes)$/.test(key));
	const name = list === -1 ? '' : sibling('name');
	const field = path.slice(list + 1).join('.');
	if (list !== -1 && (field === 'name' || field.startsWith('valueFrom.'))) {
		return listedValue(value);
	}
	// Up to v1beta3, arguments are a map.
	const isItem = list !== -1 && (field === 'value' || path[list] !== 'extraArgs');
	const named = isItem ? [...path.slice(0, list + 1), name, ...(field === 'value' ? [] : [field])] : path;
	return isListedKubeadmValue(named.join('.'), value) ? listedValue(value) : masked;
};

const proxyShape = shapeOf('kubeproxy.config.k8s.io/v1alpha1', 'KubeProxyConfiguration') ?? {};
const kubeconfigField =
	/^(?:apiVersion|kind|current-context|\w+\.name|clusters\.cluster\.(?:server|certificate-authority)|contexts\.context\.\w+|users\.user\.tokenFile)$/;
/** Not `PSK`, the key of its WireGuard and IPsec backends. */
const flannelField =
	/^(?:(?:IPv6)?(?:Network|Subnet(?:Len|Min|Max))|Backend\.(?:Type|VNI|Mode)|name|cniVersion|plugins\.type)$/i;

const fieldsLike = (pattern: RegExp): ValueRule => listedFields((path: FieldPath) => pattern.test(path.join('.')));
const yaml = (rule: ValueRule) => (text: string) => maskYamlFile(text, rule);
const ofFlannel = yaml(fieldsLike(flannelField));

/** By the name of the ConfigMap and its key. */
const masks: ReadonlyMap<string, (text: string) => string> = new Map([
	['kubeadm-config/ClusterConfiguration', yaml(kubeadmRule)],
	['kubelet-config/kubelet', yaml(listedFields(isKubeletField))],
	['kube-proxy/config.conf', yaml(listedFields(path => isInShape(proxyShape, path)))],
	['kube-proxy/kubeconfig.conf', yaml(fieldsLike(kubeconfigField))],
	['coredns/Corefile', maskCorefile],
	['kube-flannel-cfg/net-conf.json', ofFlannel],
	['kube-flannel-cfg/cni-conf.json', ofFlannel],
]);

/** The data of a ConfigMap with settings of the cluster itself, with only the known values. Undefined for any other object. */
export function listedSettingsOf({ kind, metadata, data }: KubeObject): Record<string, string> | undefined {
	if (kind !== 'ConfigMap' || !/^kube-(?:system|flannel)$/.test(metadata.namespace ?? '') || !isObject(data)) {
		return undefined;
	}
	const entries = Object.entries(data).map(([key, text]) => {
		const mask = masks.get(`${metadata.name}/${key}`);
		return [key, mask && typeof text === 'string' && text !== removed ? mask(text) : removed] as const;
	});
	return Object.fromEntries(entries);
}
