import { memoize } from '../../base/memoize.ts';
import type { ConfigDocument } from '../../model/facts.ts';
import { entriesOf, fieldAt, scalarOf, sitesAt, type Site } from '../analysis/config-tree.ts';
import { argumentPlaces } from './argument-places.ts';
import { argumentsAt, type Setting, fieldSetting } from './settings.ts';
import { flagFieldsOf } from './flags/kubernetes-flags.ts';
import { jsonPatchArguments } from './json-patch-arguments.ts';
import {
	argumentVariables,
	componentOfVariable,
	etcdVariables,
	isFilled,
	ofCompose,
	ofPod,
	ofUnit,
	partial,
	type Read,
} from './read-processes.ts';

const readOnce = memoize((_document: ConfigDocument, root: Site) => read(root).filter(each => !isProxy(each)));

/** `etcd grpc-proxy` and `etcd gateway` are programs with other flags. */
function isProxy({ name, others }: Read): boolean {
	return name === 'etcd' && ['grpc-proxy', 'gateway'].includes(scalarOf(others[0])?.text ?? '');
}

/**
 * The components that a document starts or sets arguments for. With `wrapped`, also those that another program in a
 * container probably starts: some of its words may not be flags of the component.
 */
export function readComponents(root: Site, { wrapped = false } = {}): readonly Read[] {
	const found = readOnce(root.document, root);
	return wrapped ? found : found.filter(({ isWrapped }) => !isWrapped);
}

function read(root: Site): Read[] {
	switch (root.document.kind) {
		case 'static-pod':
		case 'workload':
			return ofPod(root);
		case 'etcd-config':
			return [
				{ ...partial('etcd', 'etcd-config', root, etcdKeys(root).filter(isFilled)), home: ['name'], isPartial: false },
			];
		case 'etcd-unit':
		case 'component-unit':
			return ofUnit(root);
		case 'compose':
			return ofCompose(root);
		case 'helm-values':
			return [partial('etcd', 'arguments', root, etcdVariables(fieldAt(root, 'extraEnvVars')))];
		case 'etcd-environment':
			return [partial('etcd', 'environment', root, etcdVariables(root).filter(isFilled))];
		case 'component-environment':
			return [...new Set(entriesOf(root).flatMap(({ key }) => componentOfVariable(key) ?? []))].map(name =>
				partial(name, 'environment', root, argumentVariables(name, root)),
			);
		case 'json-patch':
			return [...Map.groupBy(jsonPatchArguments(root), ({ component }) => component)].map(([name, own]) =>
				partial(
					name,
					'arguments',
					root,
					own.flatMap(({ settings }) => settings),
				),
			);
		case 'kubespray':
			return [
				partial('etcd', 'arguments', root, kubesprayVariables(root)),
				...ofArguments(root),
				...kubesprayLists(root),
			];
		case 'kubelet/KubeletConfiguration':
			return [partial('kubelet', 'config-file', root, fileSettings('kubelet', root))];
		case 'kubeproxy/KubeProxyConfiguration':
			return [partial('kube-proxy', 'config-file', root, fileSettings('kube-proxy', root))];
		case 'kind/Cluster':
			return [partial('kube-apiserver', 'config-file', root, kindSettings(root))];
		default:
			return ofArguments(root);
	}
}

function ofArguments(root: Site): Read[] {
	const { kind } = root.document;
	return (argumentPlaces[kind] ?? []).flatMap(({ component, fields, version, file, isRun }): Read[] => {
		const paths = fields.map(field => field.split('.'));
		const present = paths.filter(path => fieldAt(root, ...path));
		const versionSite = version === undefined ? undefined : fieldAt(root, ...version.split('.'));
		const section = file === undefined ? undefined : fieldAt(root, ...file.split('.'));
		const isExternal = component === 'etcd' && fieldAt(root, 'etcd', 'external') !== undefined;
		const isThere = isRun || present.length > 0 || versionSite || section;
		return isThere && !isExternal
			? [
					{
						...partial(component, kind.startsWith('kubeadm/') ? 'kubeadm' : 'arguments', root, [
							...(section ? fileSettings(component, section) : []),
							...present.flatMap(path => argumentsAt(fieldAt(root, ...path))),
						]),
						...(versionSite && { versionSite }),
						home: present[0] ?? paths[0] ?? [],
					},
				]
			: [];
	});
}

/** Fields of a configuration file that correspond to a flag. */
function fileSettings(component: string, root: Site): Setting[] {
	return flagFieldsOf(component).flatMap(({ flag, field, path }) => {
		const site = fieldAt(root, ...path);
		return site ? [fieldSetting(flag, field, site)] : [];
	});
}

/** kind passes these settings to all components. */
function kindSettings(root: Site): Setting[] {
	return Object.entries({ featureGates: 'feature-gates', runtimeConfig: 'runtime-config' }).flatMap(([field, flag]) => {
		const site = fieldAt(root, field);
		return site ? [fieldSetting(flag, field, site)] : [];
	});
}

/** Keys in the TLS sections of etcd's file whose flag has another name. */
const tlsFlags: Readonly<Record<string, string>> = {
	'allowed-hostname': 'client-cert-allowed-hostname',
	'peer-allowed-cn': 'peer-cert-allowed-cn',
	'peer-allowed-hostname': 'peer-cert-allowed-hostname',
};

function etcdKeys(root: Site): Setting[] {
	return entriesOf(root).flatMap(({ key, ...site }) => {
		const prefix = { 'client-transport-security': '', 'peer-transport-security': 'peer-' }[key];
		return prefix === undefined
			? [fieldSetting(key, key, site)]
			: entriesOf(site).map(({ key: name, ...inner }) =>
					fieldSetting(tlsFlags[prefix + name] ?? prefix + name, name, inner),
				);
	});
}

/** Lists that Kubespray joins to the value of one flag. Those for all components are judged once, for the API server. */
const kubesprayListFlags: Readonly<Record<string, readonly [component: string, flag: string]>> = {
	kube_feature_gates: ['kube-apiserver', 'feature-gates'],
	kube_apiserver_feature_gates: ['kube-apiserver', 'feature-gates'],
	kube_controller_feature_gates: ['kube-controller-manager', 'feature-gates'],
	kube_scheduler_feature_gates: ['kube-scheduler', 'feature-gates'],
	kube_proxy_feature_gates: ['kube-proxy', 'feature-gates'],
	kubelet_feature_gates: ['kubelet', 'feature-gates'],
	kube_apiserver_enable_admission_plugins: ['kube-apiserver', 'enable-admission-plugins'],
	kube_apiserver_disable_admission_plugins: ['kube-apiserver', 'disable-admission-plugins'],
};

/** Each item is a component of its own, so that a finding is on its line. */
function kubesprayLists(root: Site): Read[] {
	const versionSite = fieldAt(root, 'kube_version');
	return Object.entries(kubesprayListFlags).flatMap(([key, [name, flag]]) =>
		sitesAt(root, [key, '*']).map(item => ({
			...partial(name, 'arguments', root, [{ ...fieldSetting(flag, key, item), namePart: 'value' }]),
			...(versionSite && { versionSite }),
		})),
	);
}

/** Kubespray variables that are named like a flag. */
const kubesprayFlags =
	/^etcd_(?:heartbeat_interval|election_timeout|quota_backend_bytes|max_request_bytes|snapshot_count|listen_metrics_urls|metrics)$/;

function kubesprayVariables(root: Site): Setting[] {
	return entriesOf(root).flatMap(({ key, ...site }) => {
		const flag = key === 'etcd_compaction_retention' ? 'auto-compaction-retention' : key.slice(5).replaceAll('_', '-');
		return kubesprayFlags.test(key) || key === 'etcd_compaction_retention' ? [fieldSetting(flag, key, site)] : [];
	});
}
