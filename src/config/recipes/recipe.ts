import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { Fix, PlainScalar } from '../../model/fix.ts';
import type { Site } from '../analysis/config-tree.ts';
import { readWithPatches } from '../kubeadm/configuration.ts';
import { canHideArguments } from '../kubeadm/extra-args.ts';
import type { StaticPod } from '../kubeadm/static-pods.ts';
import { cleanPath, knownText, type Value } from '../kubeadm/value.ts';
import { isOnVolume } from '../kubeadm/volumes.ts';
import type { ParsedFile } from '../parse/manifest-set.ts';
import { buildPatchedPods } from '../patches/apply-patches.ts';
import { createVolume, findFreeVolumeName } from '../schema/fixes/extra-volume-fix.ts';
import { addSettings } from '../upgrade/keep-settings.ts';

/** A feature of the API server, as settings of a ClusterConfiguration. */
export interface Recipe {
	readonly title: string;
	readonly parts: readonly RecipePart[];
}

/** If the API server has `flag`, the user has arranged this part already, and only a missing volume is added. */
export interface RecipePart {
	readonly flag: string;
	readonly value: string;
	/** Flags that go with it. */
	readonly others?: Readonly<Record<string, string>>;
	/** If `value` is a path: how its folder is mounted. */
	readonly mount?: 'read-only' | 'writable';
	/** If `value` is a path: the content of that file. */
	readonly text?: string;
}

/** It goes in the folder of the kubeadm file, from which a rollout takes the files that flags name. */
export interface RecipeFile {
	readonly name: string;
	readonly text: string;
}

export interface RecipeChange {
	readonly fix: Fix;
	readonly files: readonly RecipeFile[];
}

const section = 'apiServer';

/** A ClusterConfiguration, and the API server that kubeadm makes of it with its patches. */
export interface ApiServer {
	readonly cluster: Site;
	readonly pod: StaticPod | undefined;
	/** The folder of patches, if their result is not known. */
	readonly unknownPatches: string | undefined;
}

export function readApiServer(cluster: Site, file: ParsedFile, patchFiles: readonly ParsedFile[]): ApiServer {
	const configuration = readWithPatches(
		file.configs.filter(({ bundle }) => bundle === cluster.document.bundle),
		{},
		patchFiles.flatMap(({ configs }) => configs),
	);
	const pod = buildPatchedPods(configuration).find(({ name }) => name === 'kube-apiserver');
	const isKnown = configuration.patchFiles !== undefined && !pod?.isOpen;
	return { cluster, pod, unknownPatches: isKnown ? undefined : configuration.patches?.text };
}

/** The last value of a flag, which is the one in effect. */
export function findFlag({ pod }: ApiServer, name: string): Value | undefined {
	return pod?.flags.findLast(flag => flag.name.replaceAll('_', '-') === name)?.value;
}

/** Whether a recipe has nothing to add. */
export function hasRecipe({ parts }: Recipe, server: ApiServer): boolean {
	return parts.every(part => findFlag(server, part.flag) && !findMissingVolume(part, server));
}

/** What a recipe adds to a ClusterConfiguration; undefined if it has all. Throws `ExpectedError` if they do not fit together. */
export function applyRecipe(recipe: Recipe, server: ApiServer): RecipeChange | undefined {
	if (hasRecipe(recipe, server)) {
		return undefined;
	}
	const { title, parts } = recipe;
	const { cluster } = server;
	if (canHideArguments(cluster, `${section}.extraArgs`)) {
		throw new ExpectedError(t('apiServer.extraArgs has a placeholder, which can already set these flags.'));
	}
	const missing = parts.filter(({ flag }) => !findFlag(server, flag));
	const flags = missing
		.flatMap(({ flag, value, others }) => Object.entries({ [flag]: value, ...others }))
		.filter(([name]) => !findFlag(server, name))
		.map(([name, value]) => ({ kind: 'flag' as const, items: [{ name, value }] }));
	const volumes = parts
		.map(part => findMissingVolume(part, server))
		.filter(volume => volume !== undefined)
		.map(volume => ({ kind: 'volume' as const, items: [volume] }));
	return {
		fix: { title, edits: addSettings(cluster, [section], [...flags, ...volumes]) },
		files: missing.flatMap(({ value, text }) =>
			text === undefined ? [] : { name: value.slice(value.lastIndexOf('/') + 1), text },
		),
	};
}

function findMissingVolume(
	{ flag, value, mount }: RecipePart,
	server: ApiServer,
): Record<string, PlainScalar> | undefined {
	const volumes = server.pod?.volumes ?? [];
	const names = volumes.map(({ name }) => name);
	const own = findFlag(server, flag);
	const path = own ? (knownText(own) ?? '') : value;
	if (mount === undefined || !/^\/(?!dev\/)/.test(path)) {
		return undefined;
	}
	const [holder] = volumes
		// A placeholder in certificatesDir does not stand for the folder of a recipe.
		.filter(volume => (volume.name !== 'k8s-certs' || own || !volume.mountPath.isUnknown) && isOnVolume(path, [volume]))
		.sort((a, b) => b.mountPath.text.length - a.mountPath.text.length);
	if (own) {
		// A patch that was not read can have the volume, and a pod with two at one path does not start.
		return holder || server.unknownPatches !== undefined ? undefined : createVolume(flag, path, names);
	}
	if (!holder) {
		const folder = value.slice(0, value.lastIndexOf('/'));
		return {
			name: findFreeVolumeName(flag, names),
			hostPath: folder,
			mountPath: folder,
			readOnly: mount === 'read-only',
			pathType: 'DirectoryOrCreate',
		};
	}
	const { name, hostPath, mountPath, isReadOnly } = holder;
	if (mount === 'writable' && isReadOnly) {
		throw new ExpectedError(t('The API server must write {0}, but the volume "{1}" is read-only.', value, name));
	}
	if (mountPath.isUnknown || cleanPath(hostPath.text) !== cleanPath(mountPath.text)) {
		throw new ExpectedError(t('{0} would be in the volume "{1}", which has another path on the node.', value, name));
	}
	return undefined;
}
