import type { Surroundings } from '../analysis/config-check.ts';
import { entriesOf, fieldAt, isOpaque, rootOf, type Site } from '../analysis/config-tree.ts';
import type { ConfigDocument } from '../../model/facts.ts';
import type { YamlPath } from '../../model/finding.ts';
import type { Fix } from '../../model/fix.ts';
import { t } from '../../base/localize.ts';
import { kindsOf, shapeAt, shapeOf } from './config-fields.ts';
import { findHomes } from './field-home.ts';

/** A document that kubeadm reads in the same command and that can be added. */
const companions: Readonly<Record<string, string>> = {
	ClusterConfiguration: 'InitConfiguration',
	InitConfiguration: 'ClusterConfiguration',
};

/** Another kind of the same API version that has a field, and the section for it. */
export interface Owner {
	readonly kind: string;
	readonly section: YamlPath;
}

/**
 * Prefers a kind that has the field at the same path, and whose document exists or can be added. Only the kind that
 * kubeadm reads in the same command can have it in another section.
 */
export function findOwner(site: Site, around: Surroundings): Owner | undefined {
	const { document, path } = site;
	const own = document.kind.split('/')[1] ?? '';
	const companion = companions[own];
	const kinds = kindsOf(document.apiVersion).filter(
		other => other !== own && shapeAt(shapeOf(document.apiVersion, other), path) !== undefined,
	);
	const present = kinds.find(each => documentOf(each, site, around.bundle)) ?? kinds.find(each => each === companion);
	const [section, ...others] = findHomes(site, shapeOf(document.apiVersion, companion ?? '') ?? {});
	if (present === undefined && companion !== undefined && section && others.length === 0) {
		return { kind: companion, section };
	}
	const kind = present ?? kinds[0];
	return kind === undefined ? undefined : { kind, section: path.slice(0, -1) };
}

/** Such as `etcd.local`, without the indexes of lists. */
export function nameSection(path: YamlPath): string {
	return path.filter(step => typeof step === 'string').join('.');
}

/** Moves a field to the kind that has it: to its only document, or to a new one if kubeadm reads both. */
export function moveToOwner(
	site: Site,
	{ kind: owner, section: to }: Owner,
	bundle: readonly ConfigDocument[],
): Fix | undefined {
	const { document, path } = site;
	const kind = document.kind.split('/')[1] ?? '';
	const target = documentOf(owner, site, bundle);
	const isThere = bundle.some(other => other.kind.split('/')[1] === owner);
	const key = path.at(-1);
	const isPlain = typeof key === 'string' && to.every(step => typeof step === 'string');
	if (!document.kind.startsWith('kubeadm/') || site.occurrence !== undefined || !isPlain) {
		return undefined;
	}
	const isNew = !isThere && companions[kind] === owner && !document.isPart;
	if (target ? !isFree(rootOf(target), [...to, key]) : !isNew) {
		return undefined;
	}
	const into = target?.id ?? { apiVersion: document.apiVersion, kind: owner };
	return {
		title: t('Move to {0}', owner),
		edits: [{ document: document.id, kind: 'move', path, into, to, key }],
	};
}

function documentOf(owner: string, { document }: Site, bundle: readonly ConfigDocument[]): ConfigDocument | undefined {
	const found = bundle.filter(({ kind }) => kind === `${document.kind.split('/')[0]}/${owner}`);
	const [only] = found;
	return found.length === 1 && only?.apiVersion === document.apiVersion && only.errors.length === 0 ? only : undefined;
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
