import { areKubesprayGroups, isRelevant } from '../../analysis/relevance.ts';
import { isMostlyYaml, isYamlShaped } from '../../analysis/yaml-shape.ts';
import { isEtcd } from '../etcd-settings.ts';
import type { SourceFile } from '../source.ts';
import { distinctiveKeys, groups, isKubesprayArgument, kubespray } from './recognized.ts';

/** The first word of a line and the next one, whatever punctuation is missing or too much. */
const entry = /^([^\S\r\n\u2028\u2029]{0,200})([^\w\n#]{0,8}?)(\w[\w.+-]*)[^\w\n]*([\w./-]*)/gm;
const jsonEntry = /[{,\n][ \t]*["']?(apiVersion|kind)\W{1,8}([\w./-]+)/g;

const ownKinds =
	/^(?:(?:Init|Cluster|Join|Reset|Upgrade|Kubelet|KubeProxy|KubeScheduler|Encryption|Admission|Authentication|Authorization|Tracing|EgressSelector)Configuration|EncryptionConfig|CredentialProviderConfig|ClusterClass|Kubeadm\w+|Kube[A-Z]\w+Config)$/;
const workloads = /^(?:Pod|StatefulSet|Deployment|DaemonSet|ReplicaSet|ReplicationController|(?:Cron)?Job)$/;
/** A component as a command, name or image, and the fields of other pods that have rules. */
const podSigns =
	/(?:[\s"'[/]|^-)(?:etcd|kube-(?:apiserver|controller-manager|scheduler|proxy)|cloud-controller-manager)(?:["']?[ \t]*(?:[,\]]|\r?$)|[:@](?!\d{4}\b)\w|[ \t]+(?:--|\\))|hostUsers|resourceClaims|\/(?:super-)?admin\.conf|(?:nvidia|amd|intel|google)\.com\/[\w.-]+["']?[ \t]*:?[ \t]*["']?\d/m;

/** Whether a document that is not valid YAML may be one that has rules. Its tree cannot tell: one error can change all of it. */
export function mayHaveRules(text: string): boolean {
	const entries = [...text.matchAll(entry)].map(([, indent = '', marks = '', key = '', value = '']) => ({
		column: indent.includes('\t') ? 0 : indent.length + (marks.startsWith('- ') ? 2 : 0),
		key: key.replace(/^apiversion$/i, 'apiVersion'),
		value,
	}));
	const isFlow = /^(?:\s|#.*\n|---)*[[{"]/.test(text);
	const all = isFlow
		? [...entries, ...[...text.matchAll(jsonEntry)].map(([, key, value]) => ({ column: 0, key, value }))]
		: entries;
	const margin = entries[0]?.column ?? 0;
	const top = isFlow ? all : entries.filter(({ column }) => column <= margin + 1);
	const valuesOf = (among: typeof all, name: string): string[] =>
		among.filter(({ key }) => key === name).map(({ value }) => value ?? '');
	const [topVersions, topKinds] = [valuesOf(top, 'apiVersion'), valuesOf(top, 'kind')];
	const isContainer = topKinds.some(kind => /List$|^ConfigMap$/.test(kind));
	const versions = isContainer || topVersions.length === 0 ? valuesOf(all, 'apiVersion') : topVersions;
	const kinds = isContainer || topKinds.length === 0 ? valuesOf(all, 'kind') : topKinds;
	if (topVersions.length + topKinds.length === 0) {
		return hasOwnKeys(new Set(top.map(({ key }) => key ?? '')), new Set(entries.map(({ key }) => key)), text);
	}
	return (
		versions.some(version => groups.some(([group]) => group.test(version))) ||
		kinds.some(kind => ownKinds.test(kind)) ||
		((kinds.length === 0 || kinds.some(kind => workloads.test(kind))) && podSigns.test(text)) ||
		(topKinds.length === 0 && top.some(({ key }) => key === 'machine'))
	);
}

/** The signs of the documents without a kind. `top` has the keys at or near the margin. */
function hasOwnKeys(top: ReadonlySet<string>, all: ReadonlySet<string>, text: string): boolean {
	const keys = [...top];
	const hasAny = (...names: string[]): boolean => names.some(name => all.has(name));
	return (
		isEtcd(keys) ||
		keys.some(key => distinctiveKeys.test(key)) ||
		(top.has('token') && ['server', 'cni', 'profile'].some(key => top.has(key))) ||
		keys.filter(key => kubespray.test(key)).length >= 2 ||
		keys.some(isKubesprayArgument) ||
		// Talos.
		(top.has('machine') && (top.has('cluster') || /\bv1alpha1\b/.test(text))) ||
		((top.has('machine') || top.has('cluster')) && (hasAny('extraArgs') || /\bv1alpha1\b/.test(text))) ||
		// Compose, and the chart of Bitnami.
		(top.has('services') && /\b(?:image|command|entrypoint)\b.{0,200}[\s"'/[]etcd\b/.test(text)) ||
		(top.has('extraEnvVars') && /\bETCD_/.test(text)) ||
		// An inventory of Kubespray, and the hosts of etcd-recovery.
		areKubesprayGroups([...all]) ||
		/\bbackedup_?manifest\b/i.test(text)
	);
}

/**
 * Whether a file with syntax errors, in which documents of these kinds were found, is not meant to be YAML: the
 * configuration of another program, such as BIND or WireGuard, or a script or note that quotes YAML.
 */
export function isOtherFormat({ path, text }: SourceFile, kinds: readonly string[]): boolean {
	const own = kinds.filter(kind => kind !== 'other/');
	if (/\.(?:ya?ml|json)$/i.test(path)) {
		return !isMostlyYaml(text);
	}
	const isDoubtful = own.every(kind => kind === 'invalid') || /^(?:#!|```|\w.{0,200}<<-? ?["']?\w)/m.test(text);
	return own.length === 0 || (isDoubtful && !isYamlShaped(text.split('\n')));
}

/** These often name a component, in a description, an alert or a dashboard. */
const unrelatedKinds =
	/^(?:CustomResourceDefinition|(?:Cluster)?Role(?:Binding)?|Service(?:Account|Monitor)?|PrometheusRule|PodDisruptionBudget|\w+WebhookConfiguration)$/;

/** Whether a file has only Kubernetes objects that no rule reads. Such files are most of a large repository, and slow to parse. */
export function hasOnlyUnrelatedObjects(text: string): boolean {
	return text.split('\n---').every(document => {
		const kind = /^kind: (\w+)\r?$/m.exec(document)?.[1];
		if (kind === undefined) {
			return !/^[ \t]*(?!---)[^\s#]/m.test(document);
		}
		if (kind === 'ConfigMap') {
			return !/(?:kubeadm|audit|config)\.k8s\.io\//.test(document);
		}
		return unrelatedKinds.test(kind) || !isRelevant(document);
	});
}
