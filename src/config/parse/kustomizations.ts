import { ExpectedError } from '../../base/errors.ts';
import { once } from '../../base/memoize.ts';
import { isObject } from '../../base/shapes.ts';
import type { Doubt } from '../../model/doubt.ts';
import { cleanPath } from '../kubeadm/value.ts';
import { readPlainYaml } from './yaml/plain-yaml.ts';

export const kustomizationNames = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];
export const maxKustomizationBytes = 256 * 1024;

export interface KustomizationFile {
	/** Absolute, with `/`, like all paths here. */
	readonly path: string;
	/** The path to show. */
	readonly label: string;
	readonly text: string;
}

interface Kustomization {
	readonly label: string;
	readonly patchFiles: readonly string[];
	/** Files, and folders with a kustomization. */
	readonly resources: readonly string[];
	/** The kind that each of its changes applies to; undefined for one that does not say. */
	readonly changedKinds: readonly (string | undefined)[];
}

/** Which files Kustomize merges with others. A resource that no patch changes is deployed as it is. */
export class Kustomizations {
	readonly #patches = new Map<string, Kustomization>();
	readonly #bases = new Map<string, Kustomization[]>();

	constructor(files: readonly KustomizationFile[]) {
		const byFolder = new Map(files.map(file => [resolveFrom(file.path, '.'), readKustomization(file)]));
		for (const each of byFolder.values()) {
			each.patchFiles.forEach(path => this.#patches.set(path, each));
			// The loop also visits what it adds.
			const resources = new Set(each.changedKinds.length > 0 ? each.resources : []);
			for (const path of resources) {
				byFolder.get(path)?.resources.forEach(inner => resources.add(inner));
				this.#bases.set(path, [...(this.#bases.get(path) ?? []), each]);
			}
		}
	}

	/** The sign that Kustomize merges this file with others. */
	findDoubt(path: string, text: string): Doubt | undefined {
		const merging = this.#patches.get(path);
		if (merging) {
			return { sign: 'kustomization-patch', evidence: merging.label };
		}
		const listKinds = once(() => kindsIn(text));
		const patching = this.#bases
			.get(path)
			?.find(({ changedKinds }) => changedKinds.some(kind => kind === undefined || listKinds().includes(kind)));
		return patching && { sign: 'kustomization-base', evidence: patching.label };
	}
}

/** The path that a name means in a file. */
function resolveFrom(file: string, name: string): string {
	return cleanPath(`${file}/../${name}`);
}

function kindsIn(text: string): string[] {
	return [...text.matchAll(/kind:(?<=^[ \t-]{0,200}kind:)[ \t]*["']?(\w+)/gm)].map(([, kind = '']) => kind);
}

function readKustomization({ path, label, text }: KustomizationFile): Kustomization {
	const fields = readFields(text);
	const items = (...keys: string[]): unknown[] => keys.flatMap(key => (Array.isArray(fields[key]) ? fields[key] : []));
	const resolve = (name: unknown): string[] => (typeof name === 'string' ? [resolveFrom(path, name)] : []);
	const patches = items('patches', 'patchesStrategicMerge', 'patchesJson6902');
	return {
		label,
		patchFiles: patches.flatMap(patch => resolve(isObject(patch) ? patch['path'] : patch)),
		resources: items('resources', 'bases').flatMap(resolve),
		changedKinds: [...patches.map(findPatchedKind), ...items('replacements', 'components').map(() => undefined)],
	};
}

function findPatchedKind(patch: unknown): string | undefined {
	const { target, patch: inline } = isObject(patch) ? patch : { target: undefined, patch };
	const kind = isObject(target) ? target['kind'] : kindsIn(typeof inline === 'string' ? inline : '')[0];
	// A target can be a regular expression.
	return typeof kind === 'string' && /^\w+$/.test(kind) ? kind : undefined;
}

/** Kustomize cannot build a kustomization that is not valid YAML, so it names no file. */
function readFields(text: string): Readonly<Record<string, unknown>> {
	try {
		const fields = readPlainYaml(text);
		return isObject(fields) ? fields : {};
	} catch (error) {
		if (error instanceof ExpectedError) {
			return {};
		}
		throw error;
	}
}
