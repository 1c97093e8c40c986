import { access } from 'node:fs/promises';
import { basename, dirname, resolve } from 'node:path';
import {
	addToCatalogue,
	findInCatalogue,
	isUnchanged,
	readCatalogue,
	removeFromCatalogue,
} from '../../../storage/node/snapshot-catalogue.ts';
import { isSameCluster } from '../../../storage/analysis/cluster-identity.ts';
import { isSavedAt } from '../../../storage/analysis/own-snapshots.ts';
import { identityOfSnapshot, type SnapshotRecord } from '../../../storage/analysis/snapshot-record.ts';
import { formatBytes } from '../../../base/bytes.ts';
import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import type { Executor, Seen, StepRun } from '../../executor.ts';
import type { FileAction, FileCondition } from '../../plan.ts';
import { verifySnapshot } from './verify.ts';

/** Actions on saved snapshots. `folder` contains the catalog. */
export function fileExecutor(folder: string): Executor<FileAction, FileCondition> {
	return {
		act: async (action, run) =>
			action.operation === 'verify-snapshot' ? verify(folder, action, run) : prune(folder, action),
		ask: ({ question, path }) => (question === 'snapshot-saved' ? isSaved(path) : isGood(folder, path)),
	};
}

async function verify(
	folder: string,
	{ path, about }: Extract<FileAction, { operation: 'verify-snapshot' }>,
	{ deadline, cancelled }: StepRun,
): Promise<string> {
	const signal = AbortSignal.any([deadline, cancelled]);
	try {
		const record = await verifySnapshot(path, about, signal);
		await refuseRecorded(folder, record);
		await addToCatalogue(folder, record);
		const { sizeBytes, revision, entries, doubt } = record;
		return doubt === undefined
			? t('Verified: {0}, revision {1}, {2} {2|entry|entries}.', formatBytes(sizeBytes), revision, entries)
			: t(
					'The file is complete ({0}, revision {1}), but its data is in doubt: {2}',
					formatBytes(sizeBytes),
					revision,
					doubt,
				);
	} catch (error) {
		throw signal.aborted ? new ExpectedError(t('Canceled. The snapshot was not added to the catalog.')) : error;
	}
}

/** Clusters from one template have the same members, so only its record shows that another plan saved the file. */
async function refuseRecorded(folder: string, { path, sha256, takenAt }: SnapshotRecord): Promise<void> {
	const known = await findInCatalogue(folder, path);
	if (isUnchanged(known) && known.sha256 === sha256 && known.takenAt !== takenAt) {
		throw new ExpectedError(t('{0} was saved by another plan. Save a new snapshot under another name.', path));
	}
}

/** Only valid snapshots in that folder count, because files elsewhere can disappear. */
async function prune(
	catalogue: string,
	{ folder, clusterId, keep }: Extract<FileAction, { operation: 'prune-snapshots' }>,
): Promise<string> {
	const unreadable: string[] = [];
	const all = (await readCatalogue(catalogue, message => unreadable.push(message))).filter(
		({ clusterId: id, state, path }) => id === clusterId && state === 'good' && dirname(path) === resolve(folder),
	);
	const good = ofNewest(all);
	const old = good.slice(Math.max(1, keep));
	for (const record of old) {
		await removeFromCatalogue(catalogue, record);
	}
	const spared = all.filter(record => !good.includes(record)).map(({ path }) => basename(path));
	return [
		t('{0} {0|snapshot|snapshots} deleted, {1} kept.', old.length, good.length - old.length),
		...(spared.length > 0
			? [t('Not counted or deleted, because they can be of another cluster with the same ID: {0}.', spared.join(', '))]
			: []),
		...unreadable,
	].join(' ');
}

/**
 * The snapshots that are of the same cluster as the first, newest first. In doubt, one is left out: it can be the last one
 * of an earlier cluster, or of another one from the same template.
 */
function ofNewest([newest, ...older]: readonly SnapshotRecord[]): SnapshotRecord[] {
	if (!newest) {
		return [];
	}
	const own = [newest];
	const hasTwin = older.some(({ endpoints }) => endpoints !== undefined && !isSavedAt(newest, endpoints));
	for (const record of older.filter(each => isSameSource(each, newest, hasTwin))) {
		const isSame = [newest, own.at(-1) ?? newest].every(later =>
			isSameCluster(identityOfSnapshot(record), identityOfSnapshot(later)),
		);
		if (!isSame) {
			// The cluster was rebuilt here. Its first snapshots can look like those of the new one.
			break;
		}
		own.push(record);
	}
	return own;
}

/**
 * Records of earlier versions have no endpoints. The creation time of a Kubernetes cluster replaces them, or else the name of
 * the connection, unless a cluster at another address has the same ID and folder.
 */
function isSameSource(
	record: SnapshotRecord,
	{ endpoints, createdAt, cluster }: SnapshotRecord,
	hasTwin: boolean,
): boolean {
	if (endpoints === undefined) {
		return record.endpoints === undefined;
	}
	if (record.endpoints) {
		return isSavedAt(record, endpoints);
	}
	return createdAt !== undefined && record.createdAt !== undefined
		? createdAt === record.createdAt
		: !hasTwin && record.cluster === cluster;
}

/** The file has its final name only if it is complete. */
async function isSaved(path: string): Promise<Seen> {
	const isThere = await access(path).then(
		() => true,
		() => false,
	);
	return { holds: isThere, reported: isThere ? t('{0} exists.', path) : t('{0} does not exist.', path) };
}

async function isGood(folder: string, path: string): Promise<Seen> {
	const holds = isUnchanged(await findInCatalogue(folder, path));
	return {
		holds,
		reported: holds ? t('{0} is in the snapshot catalog.', path) : t('{0} is not in the snapshot catalog.', path),
	};
}
