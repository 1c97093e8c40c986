import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { Fix, PlainScalar } from '../../model/fix.ts';
import { booleanOf, fieldAt, sitesAt, textAt, type Site } from '../analysis/config-tree.ts';
import { canHideArguments } from '../kubeadm/extra-args.ts';
import { cleanPath } from '../kubeadm/value.ts';
import { findFreeVolumeName } from '../schema/fixes/extra-volume-fix.ts';
import { argumentsAt } from '../schema/settings.ts';
import { mountOf } from '../schema/volumes.ts';
import { addSettings } from '../upgrade/keep-settings.ts';

/** A feature of the API server, as settings of a ClusterConfiguration. */
export interface Recipe {
	readonly title: string;
	readonly parts: readonly RecipePart[];
}

/** If the configuration sets `flag`, the user has arranged this part already, and nothing of it is added. */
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

export function setsFlag(cluster: Site, name: string): boolean {
	return argumentsAt(fieldAt(cluster, section, 'extraArgs')).some(({ flag }) => flag === name);
}

/** What a recipe adds to a ClusterConfiguration; undefined if it has all. Throws `ExpectedError` if they do not fit together. */
export function applyRecipe({ title, parts }: Recipe, cluster: Site): RecipeChange | undefined {
	const missing = parts.filter(({ flag }) => !setsFlag(cluster, flag));
	if (missing.length === 0) {
		return undefined;
	}
	if (canHideArguments(cluster, `${section}.extraArgs`)) {
		throw new ExpectedError(t('apiServer.extraArgs has a placeholder, which can already set these flags.'));
	}
	const flags = missing
		.flatMap(({ flag, value, others }) => Object.entries({ [flag]: value, ...others }))
		.filter(([name]) => !setsFlag(cluster, name))
		.map(([name, value]) => ({ kind: 'flag' as const, items: [{ name, value }] }));
	const volumes = missing
		.map(part => findMissingVolume(part, sitesAt(cluster, [section, 'extraVolumes', '*'])))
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
	volumes: readonly Site[],
): Record<string, PlainScalar> | undefined {
	if (mount === undefined) {
		return undefined;
	}
	const holder = mountOf(value, volumes);
	if (!holder) {
		const folder = value.slice(0, value.lastIndexOf('/'));
		const name = findFreeVolumeName(flag, volumes);
		return {
			name,
			hostPath: folder,
			mountPath: folder,
			readOnly: mount === 'read-only',
			pathType: 'DirectoryOrCreate',
		};
	}
	const name = textAt(holder, 'name') ?? '';
	const [hostPath, mountPath] = [textAt(holder, 'hostPath'), textAt(holder, 'mountPath')];
	if (mount === 'writable' && booleanOf(fieldAt(holder, 'readOnly')) === true) {
		throw new ExpectedError(t('The API server must write {0}, but the volume "{1}" is read-only.', value, name));
	}
	if (hostPath === undefined || mountPath === undefined || cleanPath(hostPath) !== cleanPath(mountPath)) {
		throw new ExpectedError(t('{0} would be in the volume "{1}", which has another path on the node.', value, name));
	}
	return undefined;
}
