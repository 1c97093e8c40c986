import { applicable } from '../../../backup/applicable.ts';
import { releasePatch } from '../../../backup/claim-volume.ts';
import { settingsOfAccount } from '../../../backup/recreated.ts';
import { ExpectedError } from '../../../base/errors.ts';
import { exactJsonText } from '../../../base/formats/exact-json.ts';
import { t } from '../../../base/localize.ts';
import { ApiError } from '../../../kubernetes/client/api-client.ts';
import {
	itemsOf,
	jsonEntriesOf,
	objectLabel,
	textOf,
	type KubeObject,
	type ObjectReference,
} from '../../../model/kubernetes.ts';
import type { AdoptAction, ReleaseAction, RestoreAction } from '../../kubernetes-step.ts';
import { notServed, type LiveObjects } from './live-objects.ts';
import { rejectionOf } from './rejection.ts';

/** The access to a cluster that the executor gives to one step. */
export interface Target {
	readonly live: LiveObjects;
	change(
		how: 'create' | 'merge-patch' | 'json-patch',
		reference: ObjectReference,
		body: string,
		fieldManager?: string,
	): Promise<KubeObject>;
}

/** Its entry in `managedFields` marks an object that was created, but does not have its old field managers yet. */
export const restoringManager = 'quorum-undelete';

/** Returns a sentence for the journal, if the object was not simply created. */
export async function restoreObject(
	action: RestoreAction,
	stored: KubeObject,
	target: Target,
): Promise<string | undefined> {
	const { restore, adjustments } = action;
	if (!(await target.live.serves(restore))) {
		throw notServed(restore);
	}
	let created: KubeObject;
	try {
		created = await target.change('create', restore, exactJsonText(applicable(stored, () => false, adjustments)));
	} catch (error) {
		if (!(error instanceof ApiError)) {
			throw error;
		}
		// A quota can reject an object before the API server notices that it exists.
		const present = await target.live.read(restore);
		if (!present) {
			throw new ExpectedError(
				`${rejectionOf(error, stored).replace(/\.?$/, '.')} ${t('If this cannot be fixed, restore again without this object.')}`,
			);
		}
		if (!itemsOf(present, 'metadata', 'managedFields').some(each => textOf(each, 'manager') === restoringManager)) {
			return keepPresent(action, stored, present, target);
		}
		created = present;
	}
	return restoreManagers(restore, stored, created, target);
}

async function keepPresent(
	action: RestoreAction,
	stored: KubeObject,
	present: KubeObject,
	target: Target,
): Promise<string> {
	const { restore, adjustments, fillsBlank } = action;
	if (present.metadata.deletionTimestamp) {
		throw new ExpectedError(t('{0} is being deleted. Continue when it is gone.', objectLabel(restore)));
	}
	const volume =
		restore.kind === 'PersistentVolumeClaim' && !adjustments.newVolume && textOf(stored, 'spec', 'volumeName');
	if (volume && textOf(present, 'spec', 'volumeName') !== volume) {
		throw new ExpectedError(
			t('Another program has created this claim without the volume {0}. Create a new plan.', volume),
		);
	}
	if (!fillsBlank || jsonEntriesOf(settingsOfAccount(present)).length > 0) {
		return t('It exists and was not changed.');
	}
	const settings = settingsOfAccount(stored);
	// With the resource version, the patch fails if the account has changed since it was read.
	const metadata = { ...Object(settings['metadata']), resourceVersion: textOf(present, 'metadata', 'resourceVersion') };
	const patched = await target.change('merge-patch', restore, exactJsonText({ ...settings, metadata }));
	return (
		(await restoreManagers(restore, stored, patched, target)) ?? t('It existed without settings, and was patched.')
	);
}

/** The creator manages every field, so the next server-side apply of Helm or another tool would have conflicts. */
async function restoreManagers(
	reference: ObjectReference,
	stored: KubeObject,
	{ metadata: { uid } }: KubeObject,
	target: Target,
): Promise<string | undefined> {
	const entries = itemsOf(stored, 'metadata', 'managedFields').filter(each => textOf(each, 'subresource') !== 'status');
	// One empty entry removes all; an empty list changes nothing.
	const metadata = { uid, managedFields: entries.length > 0 ? entries : [{}] };
	try {
		await target.change('merge-patch', reference, exactJsonText({ metadata }));
		return undefined;
	} catch (error) {
		if (error instanceof ApiError && error.status < 500) {
			return t(
				'Created, but without its field managers: Helm needs --force-conflicts. {0}',
				rejectionOf(error, stored),
			);
		}
		throw error;
	}
}

export async function releaseVolume({ release }: ReleaseAction, target: Target): Promise<string | undefined> {
	const reference = { apiVersion: 'v1', kind: 'PersistentVolume', name: release.volume };
	const volume = await target.live.read(reference);
	if (!volume || volume.metadata.deletionTimestamp) {
		throw new ExpectedError(t('The volume {0} was deleted meanwhile. Create a new plan.', release.volume));
	}
	const claimUid = textOf(volume, 'spec', 'claimRef', 'uid');
	if (claimUid === undefined) {
		return t('It is free already.');
	}
	if (claimUid !== release.claimUid) {
		throw new ExpectedError(t('The volume {0} has another claim by now. Create a new plan.', release.volume));
	}
	await target.change('json-patch', reference, JSON.stringify(releasePatch(release)));
	return undefined;
}

export async function adoptObject({ adopt, owners }: AdoptAction, target: Target): Promise<string | undefined> {
	const object = await target.live.read(adopt);
	if (!object || object.metadata.ownerReferences?.length) {
		return object ? t('It has an owner already.') : t('It no longer exists.');
	}
	const ownerReferences = [];
	for (const owner of owners) {
		const found = await target.live.read({ ...adopt, ...owner });
		// The garbage collector deletes an object whose owners are gone.
		if (found && !found.metadata.deletionTimestamp) {
			ownerReferences.push({ ...owner, uid: found.metadata.uid });
		}
	}
	if (ownerReferences.length === 0) {
		return t('Its owner does not exist, so it was not changed.');
	}
	const metadata = { uid: object.metadata.uid, ownerReferences };
	await target.change('merge-patch', adopt, JSON.stringify({ metadata })).catch((error: unknown) => {
		throw error instanceof ApiError ? new ExpectedError(rejectionOf(error, object)) : error;
	});
	return undefined;
}
