import { absolutePath } from '../../base/host-paths.ts';
import type { ConfigDocument } from '../../model/facts.ts';
import type { YamlPath } from '../../model/finding.ts';
import { entriesOf, fieldAt, rootOf, scalarOf, sitesAt, textAt, type Site } from '../analysis/config-tree.ts';
import type { Component } from '../schema/components.ts';
import { shapeAt, shapeOf } from '../schema/config-fields.ts';
import { typeOfFlag } from '../schema/flags/kubernetes-flags.ts';
import { readComponents } from '../schema/read-components.ts';
import { valueOfField, type Setting as ComponentSetting } from '../schema/settings.ts';
import { normalizedValue } from './command-line.ts';
import { memberNameOf, imageVersion, type Description, type Origin, type Setting } from './description.ts';
import type { ManifestDocument } from './document.ts';
import type { Range } from './source.ts';

type Read = Omit<Component, 'version'>;

/** The settings of each component in a document, with their locations. */
export function describeComponents(config: ConfigDocument, document: ManifestDocument, text: string): Description[] {
	const root = rootOf(config);
	return readComponents(root, { wrapped: true }).flatMap((component): Description[] => {
		const home = homeOf(component, document, text);
		const program = typeof component.home.at(-1) === 'number' && rangeAt(document, component.home, 'value');
		const settings = [
			...kubeadmFields(component, document, text),
			...component.settings.map(setting => describeSetting(component, setting, document, text)),
		];
		// Arguments in kubeadm and similar files apply to all members.
		const isOwn = component.name === 'etcd' && !['kubeadm', 'arguments'].includes(component.origin);
		const memberName = isOwn ? memberNameOf(settings) : undefined;
		const version = imageVersion(scalarOf(component.versionSite)?.text ?? '');
		const image = component.versionSite ?? fieldAt(root, 'kubernetesVersion');
		const mounts = component.name === 'etcd' ? mountsIn(component, text) : undefined;
		return home
			? [
					{
						document: config.id,
						origin: originOf(component, config),
						component: component.name,
						...(memberName !== undefined && { memberName }),
						...(version !== undefined && { version }),
						settings,
						...(mounts && { mounts }),
						...(config.kind === 'kubelet/KubeletConfiguration' && { kubeletKeys: listKubeletKeys(root) }),
						...(image && { image: rangeAt(document, image.path, 'value') }),
						home,
						...(program && { program }),
					},
				]
			: [];
	});
}

function listKubeletKeys(root: Site): string[] {
	const shape = shapeOf(root.document.apiVersion, 'KubeletConfiguration');
	return entriesOf(root)
		.map(({ key }) => key)
		.filter(key => shapeAt(shape, [key]) !== undefined);
}

/** A configuration file or a file of variables does not show whether etcd runs in a container. */
function mountsIn({ root, container, origin }: Read, text: string): Description['mounts'] {
	if (origin === 'systemd-unit') {
		const isConfined = /\b(?:docker|podman|nerdctl|ctr|rkt|RootDirectory|RootImage|BindPaths)\b/.test(text);
		return isConfined ? undefined : [{ path: '/', hostPath: '/' }];
	}
	if (!container || root.document.kind !== 'static-pod') {
		return undefined;
	}
	const volumes = sitesAt(root, ['spec', 'volumes', '*']);
	return sitesAt(container, ['volumeMounts', '*']).map(mount => {
		const volume = volumes.find(each => textAt(each, 'name') === textAt(mount, 'name'));
		const folder = volume && textAt(volume, 'hostPath', 'path');
		const below = textAt(mount, 'subPath') ?? textAt(mount, 'subPathExpr') ?? '';
		const path = absolutePath(textAt(mount, 'mountPath') ?? '');
		return folder === undefined ? { path } : { path, hostPath: absolutePath(`${folder}/${below}`) };
	});
}

function originOf({ root, origin }: Read, { kind, isPart }: ConfigDocument): Origin {
	switch (kind) {
		case 'static-pod':
			// `kubectl get -o yaml` prints a uid: such a file shows a running pod, and editing it has no effect.
			return fieldAt(root, 'metadata', 'uid') ? 'live-pod' : 'static-pod';
		case 'workload':
			return 'workload';
		case 'kubeadm/ClusterConfiguration':
			return isPart ? 'kubeadm-part' : 'kubeadm';
		default:
			return origin === 'config-file' || origin === 'arguments' || origin === 'kubeadm' ? 'k3s' : origin;
	}
}

function describeSetting(
	{ name, origin }: Read,
	setting: ComponentSetting,
	document: ManifestDocument,
	text: string,
): Setting {
	const { flag, nameSite, namePart, site } = setting;
	const { node } = site;
	const decoded = setting.isField && node.kind === 'scalar' && node.type === 'bool' ? valueOfField(node) : setting.text;
	const value = decoded === undefined ? placeholderIn(setting) : normalizedValue(name, flag, decoded);
	// etcd's configuration file has durations in nanoseconds.
	const isNanoseconds =
		origin === 'etcd-config' && typeOfFlag('etcd', flag) === 'duration' && /^\d+$/.test(value ?? '');
	return {
		flag,
		...(value !== undefined && { value: isNanoseconds ? `${Number(value) / 1e9}s` : value }),
		range: namePart === 'key' ? entryRange(document, site, text) : rangeAt(document, nameSite.path, 'value'),
	};
}

/** The text of a placeholder, which shows that the setting exists. */
function placeholderIn({ site, isWord, isApart }: ComponentSetting): string | undefined {
	const text = site.node.kind === 'scalar' && site.node.type !== 'null' ? site.node.text : '';
	const value = isWord ? (isApart ? '' : text.slice(text.indexOf('=') + 1)) : text;
	return value === '' ? undefined : value;
}

function rangeAt(document: ManifestDocument, path: YamlPath, part: 'key' | 'value'): Range {
	const { start, end } = document.find(path, part);
	return { start, end };
}

/** Key and value if both are on one line, otherwise the key. */
function entryRange(document: ManifestDocument, { path, occurrence, node }: Site, text: string): Range {
	const key = document.find(path, 'key', occurrence);
	const value = document.find(path, 'value', occurrence);
	// A block scalar begins with its indicator.
	const isOneLine =
		node.kind === 'scalar' && value.start >= key.end && !/[\r\n]|^[^:]*:\s*[|>]/.test(text.slice(key.start, value.end));
	return { start: key.start, end: isOneLine ? value.end : key.end };
}

/** Settings of K3s and RKE2 servers with embedded etcd. */
const ofServer = /^(?:cluster-init|cluster-reset|etcd-[a-z0-9-]+)\+?$/;

/** Where to add a flag; undefined for a document that does not run the component. */
function homeOf({ root, home, origin, settings }: Read, document: ManifestDocument, text: string): Range | undefined {
	const last = settings.at(-1);
	if (last && (origin === 'etcd-config' || (origin === 'environment' && home.length === 0))) {
		// Each key of these files is a setting, so the place is the line after the last one.
		const start = text.indexOf('\n', rangeAt(document, last.site.path, 'value').end) + 1 || text.length;
		return { start, end: start };
	}
	const fallback = root.document.kind === 'k3s' ? entriesOf(root).find(({ key }) => ofServer.test(key))?.key : 'kind';
	if (root.document.kind === 'k3s' && fallback === undefined && settings.length === 0) {
		return undefined;
	}
	const isThere = home[0] !== undefined && fieldAt(root, home[0]) !== undefined;
	const path = isThere ? home : [fallback ?? 'kind'];
	return rangeAt(document, path.slice(0, path.findLastIndex(step => typeof step === 'string') + 1), 'key');
}

/** Fields of ClusterConfiguration that set a flag, or the content of a flag's file. */
const fieldFlags: Readonly<Record<string, Readonly<Record<string, YamlPath>>>> = {
	etcd: {
		'data-dir': ['etcd', 'local', 'dataDir'],
		'cert-file': ['etcd', 'local', 'serverCertSANs'],
		'peer-cert-file': ['etcd', 'local', 'peerCertSANs'],
	},
	'kube-apiserver': { 'tls-cert-file': ['apiServer', 'certSANs'] },
};

function kubeadmFields({ name, root }: Read, document: ManifestDocument, text: string): Setting[] {
	const fields = root.document.kind === 'kubeadm/ClusterConfiguration' ? (fieldFlags[name] ?? {}) : {};
	return Object.entries(fields).flatMap(([flag, path]) => {
		const site = fieldAt(root, ...path);
		const value = scalarOf(site)?.text;
		return site ? [{ flag, ...(value !== undefined && { value }), range: entryRange(document, site, text) }] : [];
	});
}
