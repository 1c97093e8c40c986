import { memoize } from '../../base/memoize.ts';
import { nearest } from '../../base/nearest.ts';
import type { ConfigDocument, ConfigNode } from '../../model/facts.ts';
import { rootOf } from '../analysis/config-tree.ts';
import { hasPatchType, mayBePatch } from '../analysis/patch-names.ts';
import { findConfigFile } from '../schema/etcd/etcd-config-file.ts';
import { findPatchedApi } from '../schema/kind-patches.ts';
import { readComponents } from '../schema/read-components.ts';
import { isConditional } from './embedded/parse-template.ts';
import type { ManifestSet } from './manifest-set.ts';
import type { Range } from './source.ts';
import { configNodeOf } from './config-node.ts';
import { findMeantApi } from './kinds/meant-api.ts';
import { recognize } from './kinds/recognized.ts';
import type { YamlValue } from './yaml/yaml-value.ts';
import { isRancherConfig, isStaticPodPath } from '../analysis/relevance.ts';

/** Creates the fact `documents` from all files that configure a control plane. */
export function configDocumentsOf(set: ManifestSet): ConfigDocument[] {
	const documents = set.files.flatMap(file => file.configs);
	const named = documents
		.filter(({ kind }) => /^(?:etcd-unit|static-pod|compose)$/.test(kind))
		.flatMap(document => readComponents(rootOf(document)))
		.flatMap(process => (process.name === 'etcd' && findConfigFile(process, documents)) || []);
	const isUnrecognized = (each: ConfigDocument): boolean => each.kind === 'other/' && each.root.kind === 'map';
	const configs = new Set(named.filter(isUnrecognized));
	return configs.size === 0 ? documents : documents.map(each => (configs.has(each) ? asEtcdConfig(each) : each));
}

/** A file that etcd is started with is its configuration, also if too few of its keys show that. */
const asEtcdConfig = memoize((document: ConfigDocument): ConfigDocument => ({ ...document, kind: 'etcd-config' }));

/** Context of a document. */
export interface Standing {
	readonly bundle: string;
	readonly folder: string;
	readonly errors: readonly string[];
	/** It is not valid YAML, and its text has signs of a kind with rules. */
	readonly isOursByText: boolean;
	/** The errors are those of the document that contains it. */
	readonly isInInvalid: boolean;
	/** Set if it is a part of another document. */
	readonly part?: PartStanding;
}

/** What the surrounding document says about an embedded one. */
export interface PartStanding {
	/** Set if its kind is not in its text. */
	readonly kind?: string;
	readonly kubernetes?: string;
	readonly isKindPatch?: true;
}

/** Workloads, with the kind for documents that contain a control-plane component. */
const podKinds: Readonly<Record<string, string>> = {
	Pod: 'static-pod',
	...Object.fromEntries(
		['StatefulSet', 'Deployment', 'DaemonSet', 'ReplicaSet', 'ReplicationController', 'Job'].map(kind => [
			kind,
			'workload',
		]),
	),
};

/** Parses a document that rules apply to. For others, only the kind is needed: a program can reject the file for it. */
export function configDocumentOf(
	id: string,
	root: YamlValue,
	{ bundle, folder, errors, part, isOursByText, isInInvalid }: Standing,
): ConfigDocument {
	const name = readKindName(root, folder);
	const patchedApi = part?.isKindPatch && findPatchedApi(name, part.kubernetes);
	const apiVersion = readApiVersion(root, name) || (patchedApi ?? '');
	const document = (kind: string, node: ConfigNode): ConfigDocument => ({
		id,
		kind,
		// A part has the API version of its parent, not its own.
		apiVersion: part?.kind === undefined ? apiVersion : '',
		bundle,
		root: node,
		...(root.source.hasBranches &&
			!kind.startsWith('other/') && { withBranches: configNodeOf(root.source, root.node, true) }),
		errors,
		folder,
		...(kind === 'k3s' && distributionOf(root, folder)),
		...(isInInvalid && { isInInvalid }),
		...(part && { isPart: true }),
		...(part?.kubernetes !== undefined && { kubernetes: part.kubernetes }),
	});
	const podKind = Object.hasOwn(podKinds, name) ? podKinds[name] : undefined;
	if (podKind !== undefined) {
		const pod = document(podKind, configNodeOf(root.source, root.node));
		if (readComponents(rootOf(pod), { wrapped: true }).length > 0) {
			return pod;
		}
		if (name === 'Pod' && isStaticPodPath(id)) {
			return { ...pod, kind: 'pod' };
		}
	}
	const byPath = apiVersion === '' && isRancherConfig(id) && root.entries().length > 0 ? 'k3s' : undefined;
	const kind = part?.kind ?? byPath ?? recognize(root, apiVersion || meantVersion(root), name);
	if (!kind.startsWith('other/')) {
		return document(kind, configNodeOf(root.source, root.node));
	}
	const path = id.replace(/#\d+$/, '');
	if (isOursByText) {
		return document('invalid', { kind: 'map', entries: [] });
	}
	const isJudged = apiVersion === '' || part !== undefined || mayBePatch(path);
	return document(
		hasPatchType(path) ? 'kubeadm-patch' : kind,
		isJudged ? configNodeOf(root.source, root.node) : { kind: 'map', entries: [] },
	);
}

/** In the folder of a kubelet, a misspelled kind must not switch the rules off. */
function readKindName(root: YamlValue, folder: string): string {
	const written = root.get('kind')?.text();
	const isMeant =
		folder.endsWith('manifests') &&
		root.at('spec', 'containers') !== undefined &&
		nearest(written ?? '', ['Pod'], 2) !== undefined;
	return isMeant || (written === undefined && isListedPod(root)) ? 'Pod' : (written ?? '');
}

/** An API server leaves out the kind of the items in a list. */
function isListedPod(root: YamlValue): boolean {
	return root.at('metadata', 'uid') !== undefined && root.at('spec', 'containers') !== undefined;
}

/** The API version that is meant, also if it is misspelled. */
function readApiVersion(root: YamlValue, kindName: string): string {
	const written = root.get('apiVersion')?.text() ?? misspeltVersion(root) ?? '';
	const meant = findMeantApi(written, kindName) ?? written;
	return isConditional(root.get('apiVersion')?.key) ? meant.replace(/\/.*/, '/<version>') : meant;
}

/** Both use the same format in different folders; some settings exist only in one of them. */
function distributionOf(root: YamlValue, folder: string): Pick<ConfigDocument, 'distribution'> {
	const byFolder = /rancher[/\\](k3s|rke2)(?:[/\\]|$)/.exec(folder)?.[1];
	const isRke2 = ['profile', 'cni', 'ingress-controller'].some(key => root.get(key) !== undefined);
	const distribution = byFolder ?? (isRke2 ? 'rke2' : undefined);
	return distribution === 'k3s' || distribution === 'rke2' ? { distribution } : {};
}

/** The intended version if it is missing: kubeadm stops, but rules can still apply. */
function meantVersion(root: YamlValue): string {
	const isOurs = /^(?:Init|Cluster|Join|Reset|Upgrade)Configuration$/.test(root.get('kind')?.text() ?? '');
	return isOurs ? 'kubeadm.k8s.io/' : '';
}

/** A misspelled key such as `apiversion`: lenient decoders accept it, strict ones do not. */
function misspeltVersion(root: YamlValue): string | undefined {
	return root
		.entries()
		.find(([key]) => key.toLowerCase() === 'apiversion')?.[1]
		.text();
}

/**
 * Parts between two separators that are empty or contain only comments and directives. kubeadm splits a file at its
 * separators, and rejects such parts. Each one is reported at its first comment or at its separator.
 */
export function emptyPieces(text: string): Range[] {
	const pieces: Range[] = [];
	let held: Range[] = [];
	let hasContent = false;
	let last: Range = { start: 0, end: 0 };
	const flush = (mark: Range) => {
		if (!hasContent && held.length > 0) {
			pieces.push(held.find(({ start, end }) => /^\s*[#%]/.test(text.slice(start, end))) ?? mark);
		}
		held = [];
		hasContent = false;
	};
	const lines = /([^\r\n]*)(?:\r\n|\n|\r|$)/g;
	const separators = /[\r\n]---/g;
	for (let match = lines.exec(text); match?.[0]; match = lines.exec(text)) {
		const [, line = ''] = match;
		const range = { start: match.index, end: match.index + line.length };
		const isSeparator = /^---\s*(?:#.*)?$/.test(line);
		if (isSeparator && held.length > 0) {
			flush(range);
		} else {
			// A separator at the start of the file belongs to the next document.
			held.push(range);
			// Ansible removes the line with its options.
			hasContent ||= !isSeparator && !/^[\s\uFEFF]*(?:#(?!jinja2:)|%|\.\.\.$|$)/.test(line);
		}
		last = isSeparator ? range : last;
		if (hasContent) {
			// Skips the rest of the document.
			separators.lastIndex = range.end;
			lines.lastIndex = (separators.exec(text)?.index ?? text.length) + 1;
		}
	}
	flush(last);
	return pieces;
}
