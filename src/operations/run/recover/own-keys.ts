import type { MemberDisk } from '../../../model/disk-facts.ts';
import { currentRevisionOf } from '../../../storage/analysis/copy-conflicts.ts';
import { isOfOtherCluster } from '../../../storage/analysis/disk-comparison.ts';
import type { KeySums } from '../../../storage/format/key-sums.ts';
import { bytesOf } from '../../../storage/format/live-keys.ts';
import { readKeySums } from '../../../storage/inspect/compare-content.ts';
import { printable } from '../../../storage/inspect/printable.ts';
import { isAssessed, type Assessed, type Assessment, type KeyList } from '../../recovery/assessment.ts';
import type { Decision } from '../../recovery/decide.ts';
import { isBookkeeping } from '../../recovery/losses.ts';
import { entriesBehind } from './lost-entries.ts';

const maxListed = 1000;

/** Adds to each host whose data conflicts with a possible source the keys that this source lacks. */
export async function withOwnKeys(
	assessments: readonly Assessment[],
	{ ranking, comparison }: Decision,
	signal: AbortSignal,
): Promise<Assessment[]> {
	const sources = comparison.sides ?? ranking.slice(0, 1).map(({ rank }) => rank.document);
	const disks = assessments.filter(isAssessed).flatMap(({ disk }) => (disk?.database ? disk : []));
	const listed: Assessment[] = [];
	for (const each of assessments) {
		const rank = ranking.find(({ host }) => host === each.host.name)?.rank;
		const disk = disks.find(({ document }) => document === rank?.document);
		const rivals = disks.filter(({ document }) => sources.includes(document) && rank?.conflicts?.includes(document));
		if (!disk || !rank || rivals.length === 0) {
			listed.push(each);
			continue;
		}
		const keys: string[][] = [];
		for (const rival of rivals) {
			keys.push(await findKeysMissingIn(rival, disk, signal));
		}
		// The log of the same history is listed by its entries.
		const hasOwnLog = isOfOtherCluster(rank) || comparison.sides !== undefined;
		keys.push(hasOwnLog ? await readLoggedKeys(disk, signal) : []);
		listed.push({ ...each, ownKeys: listOf(keys.flat()) });
	}
	return listed;
}

/** For a restore: the keys of a host that the snapshot lacks, or has with another value. */
export async function withKeysSince(snapshot: string, host: Assessed, signal: AbortSignal): Promise<Assessed> {
	if (!host.disk?.database) {
		return host;
	}
	const saved = await readKeySums(snapshot, Infinity, signal);
	const stored = subtract(await readKeySums(host.disk.document, Infinity, signal), saved);
	return { ...host, ownKeys: listOf([...stored, ...(await readLoggedKeys(host.disk, signal))]) };
}

/** A value that the rival also had, and has changed since, is not missing. */
async function findKeysMissingIn(rival: MemberDisk, disk: MemberDisk, signal: AbortSignal): Promise<string[]> {
	const revision = disk.database ? currentRevisionOf(disk.database) : 1;
	const hasRevision = rival.clusterId === disk.clusterId && (rival.database?.compactRevision ?? 0) <= revision;
	const theirs = await readKeySums(rival.document, hasRevision ? revision : Infinity, signal);
	return subtract(await readKeySums(disk.document, Infinity, signal), theirs);
}

function subtract(own: KeySums, theirs: KeySums): string[] {
	return [...own].filter(([key, { sum }]) => theirs.get(key)?.sum !== sum).map(([key]) => printable(bytesOf(key)));
}

/** The keys of the writes that are only in the WAL. */
async function readLoggedKeys({ document, database, log }: MemberDisk, signal: AbortSignal): Promise<string[]> {
	const applied = database?.consistentIndex ?? 0;
	const entries = (log?.lastIndex ?? 0) > applied ? await entriesBehind(document, applied, signal) : [];
	return entries.flatMap(({ keys }) => keys);
}

function listOf(keys: readonly string[]): KeyList {
	const all = [...new Set(keys)].filter(key => !isBookkeeping(key)).toSorted();
	return { count: all.length, kept: all.slice(0, maxListed) };
}
