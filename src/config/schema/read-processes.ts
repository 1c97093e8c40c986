import { isShell } from '../../base/shell/shell-words.ts';
import { flagOfVariable } from '../../model/flags.ts';
import { entriesOf, fieldAt, isOpaque, itemSites, sitesAt, textAt, type Site } from '../analysis/config-tree.ts';
import { readCommandLine } from '../parse/command-line.ts';
import { kubernetesComponents } from './flags/kubernetes-flags.ts';
import {
	argumentsAt,
	commandOf,
	containerSites,
	wordsAfter,
	wordsOf,
	type Component,
	type Setting,
} from './settings.ts';

/** Data from the document itself; the version can come from other documents. */
export type Read = Omit<Component, 'version'> & { readonly isWrapped?: true };

const componentNames = ['etcd', ...kubernetesComponents];

export function partial(name: string, origin: Component['origin'], root: Site, settings: readonly Setting[]): Read {
	return { name, origin, root, settings, others: [], isPartial: true, home: [] };
}

/** etcd ignores empty keys in its file and empty variables. */
export function isFilled({ site: { node } }: Setting): boolean {
	return node.kind !== 'scalar' || node.opaque === true || node.text !== '';
}

export function ofPod(root: Site): Read[] {
	const labels = fieldAt(root, 'metadata', 'labels') ?? fieldAt(root, 'spec', 'template', 'metadata', 'labels');
	const label = labels && textAt(labels, 'component');
	return containerSites(root).flatMap(container => {
		const items = ['command', 'args'].flatMap(key => argumentItems(container, key));
		const started = componentNames.find(name => wordsAfter(items, name));
		const isImage = items.length === 0 && isEtcdImage(fieldAt(container, 'image'));
		const name =
			started ??
			(label === textAt(container, 'name') ? componentNames.find(each => each === label) : undefined) ??
			// The command is in the image, and is configured by variables.
			(isImage && etcdVariables(fieldAt(container, 'env')).length > 1 ? 'etcd' : undefined);
		return name === undefined ? [] : [ofContainer(name, container, items, started === undefined, root)];
	});
}

/** The tag and the registry can be variables. */
function isEtcdImage(image: Site | undefined): boolean {
	return image?.node.kind === 'scalar' && /(?:^|[/}]|:-)etcd(?:[:@]|\}?$)/.test(image.node.text);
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
export function ofCompose(root: Site): Read[] {
	return entriesOf(fieldAt(root, 'services') ?? root).flatMap((service): Read[] => {
		const command = fieldAt(service, 'command');
		const items = [fieldAt(service, 'entrypoint'), command].flatMap(each => (each ? wordsOf(each) : []));
		const words = wordsAfter(items, 'etcd');
		const image = fieldAt(service, 'image');
		const variables = etcdVariables(fieldAt(service, 'environment')).filter(isFilled);
		const isImage = isEtcdImage(image);
		// With another command, the image can run etcdctl.
		const isStarted = isImage
			? items.length === 0 || variables.length > 1
			: isOpaque(image) && variables.some(isListening);
		if (!words && !isStarted) {
			return [];
		}
		const { settings, others } = commandOf('etcd', words ?? []);
		return [
			{
				...partial('etcd', 'environment', root, [...variables, ...settings]),
				service,
				...(image && { versionSite: image }),
				others,
				// The scripts of other images add settings.
				isPartial: !words || !isImage || hasOuterSettings(service, [...variables, ...settings]),
				home: command?.path ?? service.path,
			},
		];
	});
}

/** Clients of etcd have variables with the same prefix, but not these. */
function isListening({ flag }: Setting): boolean {
	return flag === 'listen-client-urls' || flag === 'advertise-client-urls';
}

/** Whether a service of Compose gets settings that are not in its text. */
export function hasOuterSettings(service: Site, settings: readonly Setting[]): boolean {
	const words = ['entrypoint', 'command'].flatMap(key => sitesAt(service, [key]).flatMap(wordsOf));
	const variables = [fieldAt(service, 'environment'), ...itemSites(fieldAt(service, 'environment') ?? service)];
	const command = fieldAt(service, 'command');
	const isOpen = (site: Site | undefined): boolean =>
		site?.node.kind === 'scalar' && isOpaque(site) && !site.node.text.includes('=');
	return (
		['env_file', 'extends'].some(key => fieldAt(service, key)) ||
		settings.some(isConfigFile) ||
		variables.some(isOpen) ||
		(command !== undefined && isOpaque(command) && wordsOf(command).length === 0) ||
		hasHiddenSettings('etcd', service, words)
	);
}

/** `ETCD_…` variables in a map or a list. */
export function etcdVariables(variables: Site | undefined): Setting[] {
	return argumentsAt(variables).flatMap(({ text, ...setting }): Setting[] => {
		const flag = flagOfVariable(setting.written);
		// The value of `valueFrom` is unknown.
		const isKnown = text !== undefined && (setting.whole.node.kind !== 'map' || fieldAt(setting.whole, 'value'));
		return flag === undefined ? [] : [{ ...setting, flag, ...(isKnown && { text }), isVariable: true }];
	});
}

/** `KUBELET_EXTRA_ARGS`, `KUBE_SCHEDULER_OPTS` and similar variables, which systemd units add to a command line. */
export function argumentVariables(component: string, map: Site): Setting[] {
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

/** The words after the program, if a unit starts K3s or RKE2. */
export function rancherWordsOf(root: Site): readonly Site[] | undefined {
	const items = itemSites(fieldAt(root, 'Service', 'ExecStart') ?? root);
	return wordsAfter(items, 'k3s') ?? wordsAfter(items, 'rke2');
}

export function ofUnit(root: Site): Read[] {
	const service = fieldAt(root, 'Service');
	const environment = service && fieldAt(service, 'Environment');
	const items = service ? itemSites(fieldAt(service, 'ExecStart') ?? root) : [];
	const ofServer = rancherWordsOf(root);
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
