import { openBackup, type OpenBackup } from '../../../backup/node/open-backup.ts';
import { isUnreadable, storedObject } from '../../../backup/stored-object.ts';
import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { objectLabel, type KubeObject } from '../../../model/kubernetes.ts';
import type { RestoreAction } from '../../kubernetes-step.ts';
import { keptOpen } from './kept-open.ts';

/** The objects of the plans of this process. They are never written, and a running etcd can compact them before the approval. */
const objects = new WeakMap<RestoreAction, KubeObject>();

export function keepObject(action: RestoreAction, object: KubeObject): void {
	objects.set(action, object);
}

/** Loads the stored objects of one plan: from memory, or from its backup if the plan is resumed. */
export function objectLoader(): (action: RestoreAction, signal: AbortSignal) => Promise<KubeObject> {
	const withBackup = keptOpen<OpenBackup>();
	return async (action, signal) =>
		objects.get(action) ??
		withBackup(
			() => openBackup(action.from.path, signal, action.from),
			backup => readObject(backup, action),
		);
}

function readObject(
	{ history, path }: OpenBackup,
	{ restore, from: { key, revision, uid } }: RestoreAction,
): KubeObject {
	const change = history.changesWithFreed(key).find(({ main }) => main === revision);
	const object = change && storedObject(history.read(key, change));
	if (!object || isUnreadable(object) || object.metadata.uid !== uid) {
		throw new ExpectedError(
			t('{0} no longer has a readable {1} of revision {2}.', path, objectLabel(restore), revision),
		);
	}
	return object;
}
