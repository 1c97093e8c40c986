import { memoize } from '../../base/memoize.ts';
import type { ConfigDocument } from '../../model/facts.ts';
import {
	entriesOf,
	fieldAt,
	isOpaque,
	itemSites,
	scalarOf,
	sitesAt,
	textAt,
	type Site,
} from '../analysis/config-tree.ts';
import { isShell } from '../../base/shell-words.ts';
import { readCommandLine } from '../parse/command-line.ts';
import { argumentPlaces } from './argument-places.ts';
import {
	type Component,
	argumentsAt,
	commandOf,
	containerSites,
	type Setting,
	fieldSetting,
	wordsAfter,
	wordsOf,
} from './settings.ts';
import { kubernetesComponents, flagFieldsOf } from './kubernetes-flags.ts';
import { jsonPatchArguments } from './json-patch-arguments.ts';
import { flagOfVariable } from '../../model/flags.ts';

/** Data from the document itself; the version can come from other documents. */
type Read = Omit<Component, 'version'> & { readonly isWrapped?: true };

const componentNames = ['etcd', ...kubernetesComponents];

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

function partial(name: string, origin: Component['origin'], root: Site, settings: readonly Setting[]): Read {
	return { name, origin, root, settings, others: [], isPartial: true, home: [] };
}

/** etcd ignores empty keys in its file and empty variables. */
function isFilled({ site: { node } }: Setting): boolean {
	return node.kind !== 'scalar' || node.opaque === true || node.text !== '';
}

function ofPod(root: Site): Read[] {
	const labels = fieldAt(root, 'metadata', 'labels') ?? fieldAt(root, 'spec', 'template', 'metadata', 'labels');
	const label = labels && textAt(labels, 'component');
	return containerSites(root).flatMap(container => {
		const items = ['command', 'args'].flatMap(key => argumentItems(container, key));
		const started = componentNames.find(name => wordsAfter(items, name));
		const isImage = items.length === 0 && /(?:^|\/)etcd(?::|@|$)/.test(textAt(container, 'image') ?? '');
		const name =
			started ??
			(label === textAt(container, 'name') ? componentNames.find(each => each === label) : undefined) ??
			// The command is in the image, and is configured by variables.
			(isImage && etcdVariables(fieldAt(container, 'env')).length > 1 ? 'etcd' : undefined);
		return name === undefined ? [] : [ofContainer(name, container, items, started === undefined, root)];
	});
}

function argumentItems(container: Site, key: string): Site[] {
	const list = fieldAt(container, key);
	return list ? itemSites(list) : [];
}

function ofContainer(name: string, container: Site, items: readonly Site[], isNamed: boolean, root: Site): Read {
	const { settings, others } = commandOf(name, isNamed ? items : (wordsAfter(items, name) ?? []));
	const image = fieldAt(container, 'image');
	// Without a command, the image starts the component.
	const isWrapped = isNamed && fieldAt(container, 'command') !== undefined;
	return {
		name,
		origin: 'static-pod',
		root,
		container,
		...(image && { versionSite: image }),
		// Flags take precedence over variables.
		settings: [...(name === 'etcd' ? etcdVariables(fieldAt(container, 'env')) : []), ...settings],
		others,
		isPartial: items.length === 0 || settings.some(isConfigFile) || hasHiddenSettings(name, container, items),
		home: items[0]?.path ?? [...container.path, image ? 'image' : 'name'],
		...(isWrapped && { isWrapped: true as const }),
	};
}

/** Whether variables, a start script or a placeholder can add settings that are not in the text. */
function hasHiddenSettings(name: string, container: Site, items: readonly Site[]): boolean {
	const texts = (sites: readonly Site[]) => sites.map(({ node }) => (node.kind === 'scalar' ? node.text : ''));
	const words = wordsAfter(items, name) ?? items;
	const variables = name === 'etcd' ? [fieldAt(container, 'env'), ...sitesAt(container, ['env', '*'])] : [];
	return (
		fieldAt(container, 'envFrom') !== undefined ||
		variables.some(isOpaque) ||
		readCommandLine(name, texts(words)).others.some(index => isOpaque(words[index])) ||
		(name === 'etcd' &&
			isShell(texts(items)) &&
			/(?:^|[;&])[ \t]*(?:source |\. |export ETCD_)/m.test(texts(items)[2] ?? ''))
	);
}

/** A configuration file with further settings. */
function isConfigFile({ flag }: Setting): boolean {
	return flag === 'config-file' || flag === 'config';
}

/** The services of a Compose file that run etcd, by their command or their image. */
function ofCompose(root: Site): Read[] {
	return entriesOf(fieldAt(root, 'services') ?? root).flatMap((service): Read[] => {
		const command = fieldAt(service, 'command');
		const items = [fieldAt(service, 'entrypoint'), command].flatMap(each => (each ? wordsOf(each) : []));
		const words = wordsAfter(items, 'etcd');
		const image = fieldAt(service, 'image');
		const variables = etcdVariables(fieldAt(service, 'environment')).filter(isFilled);
		const isImage = /(?:^|\/)etcd(?::|@|$)/.test(scalarOf(image)?.text ?? '');
		return words || (isImage && variables.length > 1)
			? [
					{
						...partial('etcd', 'environment', root, variables),
						...(image && { versionSite: image }),
						...(words && {
							...commandOf('etcd', words),
							settings: [...variables, ...commandOf('etcd', words).settings],
						}),
						// The scripts of other images add settings.
						isPartial: !words || !isImage || fieldAt(service, 'env_file') !== undefined,
						home: command?.path ?? service.path,
					},
				]
			: [];
	});
}

/** `ETCD_…` variables in a map or a list. */
function etcdVariables(variables: Site | undefined): Setting[] {
	return argumentsAt(variables).flatMap(({ text, ...setting }): Setting[] => {
		const flag = flagOfVariable(setting.written);
		// The value of `valueFrom` is unknown.
		const isKnown = text !== undefined && (setting.whole.node.kind !== 'map' || fieldAt(setting.whole, 'value'));
		return flag === undefined ? [] : [{ ...setting, flag, ...(isKnown && { text }), isVariable: true }];
	});
}

/** `KUBELET_EXTRA_ARGS`, `KUBE_SCHEDULER_OPTS` and similar variables, which systemd units add to a command line. */
function argumentVariables(component: string, map: Site): Setting[] {
	return entriesOf(map)
		.filter(({ key }) => componentOfVariable(key) === component)
		.flatMap(variable => commandOf(component, itemSites(variable)).settings);
}

/** The component whose arguments a variable contains. */
export function componentOfVariable(name: string): string | undefined {
	return /^(KUBELET|KUBE_(?:APISERVER|CONTROLLER_MANAGER|SCHEDULER|PROXY))_\w*(?:ARGS|OPTS)$/
		.exec(name)?.[1]
		?.toLowerCase()
		.replaceAll('_', '-');
}

function ofUnit(root: Site): Read[] {
	const service = fieldAt(root, 'Service');
	const environment = service && fieldAt(service, 'Environment');
	const items = service ? itemSites(fieldAt(service, 'ExecStart') ?? root) : [];
	const ofServer = wordsAfter(items, 'k3s') ?? wordsAfter(items, 'rke2');
	if (ofServer) {
		return ofRancherCommand(root, ofServer);
	}
	const started = componentNames.find(name => wordsAfter(items, name));
	const name = started ?? 'kubelet';
	const { settings, others } = commandOf(name, wordsAfter(items, name) ?? []);
	const variables = environment
		? name === 'etcd'
			? etcdVariables(environment)
			: argumentVariables(name, environment)
		: [];
	const isPartial =
		!['etcd', 'kube-apiserver'].includes(name) ||
		others.some(({ node }) => node.kind === 'scalar' && node.text.startsWith('$')) ||
		(service && fieldAt(service, 'EnvironmentFile')) ||
		settings.some(isConfigFile);
	return started !== undefined || variables.length > 0
		? [
				{
					...partial(name, 'systemd-unit', root, [...variables, ...settings]),
					// Variables such as $KUBELET_EXTRA_ARGS contain flags.
					others: others.filter(({ node }) => node.kind === 'scalar' && !node.text.startsWith('$')),
					isPartial: Boolean(isPartial),
					home: items[0]?.path ?? ['Service'],
				},
			]
		: [];
}

/** `k3s server --kube-apiserver-arg=flag=value`. Quick fixes would replace the whole word, so they are not offered. */
function ofRancherCommand(root: Site, words: readonly Site[]): Read[] {
	const passed = commandOf('k3s', words).settings.flatMap(({ flag, text, site }) => {
		const name = kubernetesComponents.find(each => flag === `${each}-arg`);
		const [, inner, value] = /^-{0,2}(\w[\w.-]*)=([^]*)$/.exec(text ?? '') ?? [];
		const place = { nameSite: site, namePart: 'value', site, whole: site, isWord: true, isInScript: true } as const;
		return name === undefined || inner === undefined || value === undefined
			? []
			: [{ name, setting: { flag: inner.replaceAll('_', '-'), written: `--${inner}`, text: value, ...place } }];
	});
	return [...Map.groupBy(passed, ({ name }) => name)].map(([name, own]) =>
		partial(
			name,
			'systemd-unit',
			root,
			own.map(({ setting }) => setting),
		),
	);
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
