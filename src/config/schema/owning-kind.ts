import type { Surroundings } from '../analysis/config-check.ts';
import { entriesOf, fieldAt, isOpaque, rootOf, type Site } from '../analysis/config-tree.ts';
import type { ConfigDocument } from '../../model/facts.ts';
import type { YamlPath } from '../../model/finding.ts';
import type { Fix, NewDocument } from '../../model/fix.ts';
import { t } from '../../base/localize.ts';
import { kindsOf, shapeAt, shapeOf } from './config-fields.ts';
import { findHomes } from './field-home.ts';

/** A document that kubeadm reads in the same command and that can be added. */
const companions: Readonly<Record<string, string>> = {
	ClusterConfiguration: 'InitConfiguration',
	InitConfiguration: 'ClusterConfiguration',
};

/** `kubeadm init` reads these from its file, too. */
const components = [
	{ apiVersion: 'kubelet.config.k8s.io/v1beta1', kind: 'KubeletConfiguration' },
	{ apiVersion: 'kubeproxy.config.k8s.io/v1alpha1', kind: 'KubeProxyConfiguration' },
];

/** Another kind that has a field, and the section for it. */
export interface Owner {
	readonly apiVersion: string;
	readonly kind: string;
	readonly section: YamlPath;
}

/**
 * Prefers a kind that has the field at the same path, and whose document exists or can be added. Only the kind that
 * kubeadm reads in the same command can have it in another section.
 */
export function findOwner(site: Site, around: Surroundings): Owner | undefined {
	const { document, path } = site;
	const { apiVersion } = document;
	const own = document.kind.split('/')[1] ?? '';
	const companion = companions[own];
	const kinds = kindsOf(document.apiVersion).filter(
		other => other !== own && shapeAt(shapeOf(document.apiVersion, other), path) !== undefined,
	);
	const present =
		kinds.find(each => documentOf({ apiVersion, kind: each }, around.bundle)) ?? kinds.find(each => each === companion);
	const [section, ...others] = findHomes(site, shapeOf(document.apiVersion, companion ?? '') ?? {});
	if (present === undefined && companion !== undefined && section && others.length === 0) {
		return { apiVersion, kind: companion, section };
	}
	const kind = present ?? kinds[0];
	if (kind !== undefined) {
		return { apiVersion, kind, section: path.slice(0, -1) };
	}
	// A name of one word, such as `port`, can mean anything.
	const name = String(path.at(-1));
	const [component, ...rivals] = components.filter(
		each => shapeAt(shapeOf(each.apiVersion, each.kind), [name]) !== undefined,
	);
	return companion !== undefined && component && rivals.length === 0 && /[A-Z]/.test(name)
		? { ...component, section: [] }
		: undefined;
}

/** Such as `etcd.local`, without the indexes of lists. */
export function nameSection(path: YamlPath): string {
	return path.filter(step => typeof step === 'string').join('.');
}

/** Moves a field to the kind that has it: to its only document, or to a new one if kubeadm reads both. */
export function moveToOwner(
	site: Site,
	{ apiVersion, kind: owner, section: to }: Owner,
	bundle: readonly ConfigDocument[],
): Fix | undefined {
	const { document, path } = site;
	const kind = document.kind.split('/')[1] ?? '';
	const target = documentOf({ apiVersion, kind: owner }, bundle);
	const isThere = bundle.some(other => other.kind.split('/')[1] === owner);
	const key = path.at(-1);
	const isPlain = typeof key === 'string' && to.every(step => typeof step === 'string');
	if (!document.kind.startsWith('kubeadm/') || site.occurrence !== undefined || !isPlain) {
		return undefined;
	}
	const isNew = !isThere && (companions[kind] === owner || apiVersion !== document.apiVersion) && !document.isPart;
	if (target ? !isFree(rootOf(target), [...to, key]) : !isNew) {
		return undefined;
	}
	const into = target?.id ?? { apiVersion, kind: owner };
	return {
		title: t('Move to {0}', owner),
		edits: [{ document: document.id, kind: 'move', path, into, to, key }],
	};
}

function documentOf(owner: NewDocument, bundle: readonly ConfigDocument[]): ConfigDocument | undefined {
	const found = bundle.filter(({ kind }) => kind.split('/')[1] === owner.kind);
	const [only] = found;
	return found.length === 1 && only?.apiVersion === owner.apiVersion && only.errors.length === 0 ? only : undefined;
}

/** Whether a field can be added at a path: it does not exist, and its parents are maps. */
export function isFree(root: Site, path: YamlPath): boolean {
	const steps = path.map((_step, depth) => fieldAt(root, ...path.slice(0, depth)));
	return (
		fieldAt(root, ...path) === undefined &&
		steps.every(
			(step, depth) =>
				!step || typeof path[depth] === 'number' || (step.node.kind === 'map' && !hasDuplicates(step)) || isEmpty(step),
		)
	);
}

function hasDuplicates(site: Site): boolean {
	return entriesOf(site).some(({ occurrence }) => occurrence !== undefined);
}

export function isEmpty(site: Site): boolean {
	return site.node.kind === 'scalar' && site.node.type === 'null' && !isOpaque(site);
}
