import { t } from '../../base/localize.ts';
import { memoize } from '../../base/memoize.ts';
import type { ConfigDocument, ConfigNode } from '../../model/facts.ts';
import { fileOf } from '../analysis/belonging-together.ts';
import { entriesOf, fieldAt, isOpaque, isSet, itemSites, rootOf, textAt, type Site } from '../analysis/config-tree.ts';
import { readPatchName, type PatchType } from '../analysis/patch-names.ts';
import { createDocument, toPlain } from '../analysis/plain-tree.ts';
import type { Configuration } from '../kubeadm/configuration.ts';
import { buildStaticPods, type StaticPod } from '../kubeadm/static-pods.ts';
import { readManifest, writeManifest } from './manifest.ts';
import { applyOperation, mergePatch, PatchError } from './merge.ts';

/** A document of a patch, or one operation of a JSON patch. */
export interface PatchStep {
	readonly site: Site;
	readonly type: PatchType;
}

/** A manifest or the configuration of the kubelet, and what its patches make of it. */
export interface Patched {
	readonly target: string;
	readonly before: ConfigDocument;
	readonly steps: readonly (PatchStep & { readonly after: ConfigDocument })[];
	/** Missing if a patch fails, or depends on something that is not known. */
	readonly result?: ConfigDocument;
	readonly failure?: PatchFailure;
}

export interface PatchFailure {
	readonly site: Site;
	readonly reason: string;
	readonly remedy?: string;
	/** The patch works on some nodes. */
	readonly dependsOnNode?: boolean;
}

const maxSteps = 100;
/** Each `copy` can double a manifest. */
const maxLength = 200_000;

/** One entry for each target that has patches. */
export const applyPatches = memoize((configuration: Configuration): readonly Patched[] => {
	const { patchFiles = [], kubelet, imageTag } = configuration;
	if (patchFiles.length === 0) {
		return [];
	}
	const ofKubelet = kubelet
		? toPlain(kubelet.node)
		: { apiVersion: 'kubelet.config.k8s.io/v1beta1', kind: 'KubeletConfiguration' };
	const bases = [
		...buildStaticPods(configuration).map(pod => ({
			target: pod.name,
			before: createManifest(pod, configuration),
			// The numbers of the items depend on the node, and on the release.
			unknownPath:
				pod.isOpen || imageTag.isUnknown
					? /\/(?:command|ports|volume\w+|env)\/\d|readiness/
					: /\/(?:volume\w+|env)\/\d/,
		})),
		// kubeadm adds many fields to this one.
		{
			target: 'kubeletconfiguration',
			before: createDocument('kubelet/KubeletConfiguration', ofKubelet),
			unknownPath: /.\/|^remove/,
		},
	];
	return bases.flatMap(({ target, before, unknownPath }) => {
		const steps = patchFiles.flatMap(document => listSteps(document, target));
		return steps.length === 0 ? [] : { target, before, ...applySteps(target, before, steps, unknownPath) };
	});
});

function listSteps(document: ConfigDocument, target: string): PatchStep[] {
	const name = readPatchName(fileOf(document));
	const root = rootOf(document);
	if ('wrong' in name || name.target !== target) {
		return [];
	}
	if (!isSet(root) && !isUnread(document) && !(name.type === 'merge' && isComment(document))) {
		return [];
	}
	const sites = name.type === 'json' && root.node.kind === 'list' ? itemSites(root) : [root];
	return sites.map(site => ({ site, type: name.type }));
}

function applySteps(
	target: string,
	before: ConfigDocument,
	all: readonly PatchStep[],
	unknownPath: RegExp,
): Omit<Patched, 'target' | 'before'> {
	const steps: Patched['steps'][number][] = [];
	let value = toPlain(before.root);
	for (const step of all) {
		const failure = findEmptyMerge(step) ?? findMissingEnvironment(step, steps.at(-1)?.after ?? before, target);
		if (failure) {
			return { steps, failure };
		}
		if (steps.length >= maxSteps || JSON.stringify(value).length > maxLength || isUnknown(step, unknownPath)) {
			return { steps };
		}
		try {
			value = applyStep(value, step);
		} catch (error) {
			if (error instanceof PatchError) {
				return { steps, failure: { site: step.site, reason: error.message } };
			}
			throw error;
		}
		steps.push({ ...step, after: createDocument(before.kind, value) });
	}
	return { steps, result: steps.at(-1)?.after ?? before };
}

/** A document with only comments. kubeadm skips one with only blank lines. */
function isComment({ id }: ConfigDocument): boolean {
	return /#comment-\d+$/.test(id);
}

function findEmptyMerge({ site }: PatchStep): PatchFailure | undefined {
	if (!isComment(site.document)) {
		return undefined;
	}
	return {
		site,
		reason: t('A merge patch cannot have a document with only comments.'),
		remedy: t('Move the comment into a document with content, or remove it.'),
	};
}

/** kubeadm copies its own proxy variables into each pod but etcd. */
function findMissingEnvironment(
	{ site, type }: PatchStep,
	pod: ConfigDocument,
	target: string,
): PatchFailure | undefined {
	const container = type === 'json' ? fieldAt(rootOf(pod), 'spec', 'containers', 0) : undefined;
	const path = textAt(site, 'path') ?? '';
	const needsList =
		path.startsWith('/spec/containers/0/env/') ||
		(path === '/spec/containers/0/env' && textAt(site, 'op') === 'remove');
	if (!container || !needsList || fieldAt(container, 'env')) {
		return undefined;
	}
	const dependsOnNode = target !== 'etcd';
	return {
		site,
		dependsOnNode,
		reason: dependsOnNode
			? t('{0} has "env" only with extraEnvs, or if kubeadm runs with proxy variables.', target)
			: t('{0} has "env" only with extraEnvs.', target),
		remedy: t('Use a strategic patch, which works with and without that list: {0}.', `${target}+strategic.yaml`),
	};
}

function isUnread({ errors, id }: ConfigDocument): boolean {
	return errors.length > 0 || id.endsWith('#template');
}

function isUnknown({ site, type }: PatchStep, unknownPath: RegExp): boolean {
	const operation = `${textAt(site, 'op') ?? ''}${textAt(site, 'path') ?? ''}`;
	const path = operation.replace(/^(?:add|replace)/, '');
	// A variable, a negative index, or a value that the model lacks.
	const hasOddPath = isOpaque(fieldAt(site, 'path')) || /^test|\/-\d|kubeadm\.kubernetes/.test(path);
	return (
		isUnread(site.document) ||
		isOpaque(site) ||
		hasOpenStructure(site.node) ||
		(type === 'json' && (hasOddPath || unknownPath.test(path)))
	);
}

function hasOpenStructure(node: ConfigNode): boolean {
	if (node.kind === 'map') {
		const isOpen = ({ key, value }: (typeof node.entries)[number]): boolean =>
			/^\$(?!patch$)/.test(key) ||
			hasOpenStructure(value) ||
			(/^(?:spec|containers|command|volume\w+)$/.test(key) && 'opaque' in value);
		return node.isOpen === true || node.entries.some(isOpen);
	}
	return (
		node.kind === 'list' &&
		node.items.some(
			item => hasOpenStructure(item) || (item.kind === 'scalar' && item.opaque === true && !item.text.startsWith('-')),
		)
	);
}

function applyStep(value: unknown, { site, type }: PatchStep): unknown {
	if (type === 'json' && site.path.length === 0) {
		throw new PatchError(t('A JSON patch must be a list of operations.'));
	}
	if (type !== 'json' && site.node.kind !== 'map') {
		throw new PatchError(t('A list of operations needs "+json" in the name of its file.'));
	}
	return type === 'json'
		? applyOperation(value, toPlain(site.node))
		: mergePatch(value, toPlain(site.node), type === 'strategic');
}

/** A site and all below it. */
export function listSitesBelow(site: Site): Site[] {
	return [site, ...[...entriesOf(site), ...itemSites(site)].flatMap(listSitesBelow)];
}

/** The place in a patch that gives a field of the result its value. */
export function findInPatch(step: Site, field: Site): Site {
	const sites = listSitesBelow(step);
	return findSameValue(sites, field)[0] ?? sites.find(({ path }) => path.at(-1) === field.path.at(-1)) ?? step;
}

/** Of the sites with the value of a field, the last one whose path ends most alike. Empty if there is none. */
function findSameValue(sites: readonly Site[], { node, path }: Site): Site[] {
	const write = (each: ConfigNode): string => (each.kind === 'scalar' ? each.text : JSON.stringify(toPlain(each)));
	const alike = sites.filter(each => each.node.kind === node.kind && write(each.node) === write(node));
	const byEnd = [1, 2, 3].flatMap(count =>
		alike.filter(each => each.path.slice(-count).join() === path.slice(-count).join()),
	);
	return [...alike, ...byEnd].slice(-1);
}

/** The static pods as the kubelet gets them. One is open if the result of its patches is not known. */
export const buildPatchedPods = memoize((configuration: Configuration): readonly StaticPod[] =>
	buildStaticPods(configuration).map(pod => {
		const patched = findPatched(configuration, pod.name);
		if (!patched?.result) {
			return patched ? { ...pod, isOpen: true } : pod;
		}
		const sites = patched.steps.flatMap(({ site }) => listSitesBelow(site));
		return readManifest(rootOf(patched.result), pod, site => findSameValue(sites, site));
	}),
);

/** Undefined if a target has no patches. */
export function findPatched(configuration: Configuration, target: string): Patched | undefined {
	return applyPatches(configuration).find(each => each.target === target);
}

/** All of a static pod as the kubelet gets it. Undefined if kubeadm writes none, or the result of its patches is not known. */
export function buildManifest(configuration: Configuration, name: string): ConfigDocument | undefined {
	const pod = buildStaticPods(configuration).find(each => each.name === name);
	const patched = findPatched(configuration, name);
	return patched ? patched.result : pod && createManifest(pod, configuration);
}

function createManifest(pod: StaticPod, { release }: Configuration): ConfigDocument {
	return createDocument('static-pod', writeManifest(pod, release.version.minor));
}
