import { access } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import {
	addToCatalogue,
	findInCatalogue,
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
		await addToCatalogue(folder, record);
		const { sizeBytes, revision, entries } = record;
		return t('Verified: {0}, revision {1}, {2} entries.', formatBytes(sizeBytes), revision, entries);
	} catch (error) {
		throw signal.aborted ? new ExpectedError(t('Canceled. The snapshot was not added to the catalog.')) : error;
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
	return [t('{0} snapshots deleted, {1} kept.', old.length, good.length - old.length), ...unreadable].join(' ');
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
	for (const record of older.filter(each => isSameSource(each, newest))) {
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

/** Records of earlier versions have no endpoints; the creation time of a Kubernetes cluster replaces them. */
function isSameSource(record: SnapshotRecord, { endpoints, createdAt }: SnapshotRecord): boolean {
	if (endpoints === undefined) {
		return record.endpoints === undefined;
	}
	return record.endpoints ? isSavedAt(record, endpoints) : createdAt !== undefined && createdAt === record.createdAt;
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
	const holds = (await findInCatalogue(folder, path))?.state === 'good';
	return {
		holds,
		reported: holds ? t('{0} is in the snapshot catalog.', path) : t('{0} is not in the snapshot catalog.', path),
	};
}
