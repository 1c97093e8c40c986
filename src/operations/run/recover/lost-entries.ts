import type { MemberDisk, UncommittedEntry } from '../../../model/disk-facts.ts';
import { committedOf, isOfOtherCluster } from '../../../storage/analysis/disk-comparison.ts';
import { CommitWindow } from '../../../storage/format/commit-window.ts';
import type { Database } from '../../../storage/format/database.ts';
import { changesOf } from '../../../storage/format/stored-keys.ts';
import { walItems } from '../../../storage/format/wal/wal-log.ts';
import { isAssessed, type Assessment } from '../../recovery/assessment.ts';
import { isOfNewCluster, type Decision } from '../../recovery/decide.ts';
import { isBookkeeping, isRenewed } from '../../recovery/losses.ts';
import { finish, yieldingBetween } from '../../../base/node/yielding.ts';
import { printable } from '../../../storage/inspect/printable.ts';
import { Target } from '../../../storage/inspect/target.ts';

const maxListed = 1000;

/**
 * Adds the keys of entries that would certainly be lost: those that an unusable member committed after the best one, and
 * those written to a new cluster that a member started without its data.
 */
export function withLostEntries(
	assessments: readonly Assessment[],
	{ ways, ranking }: Decision,
	signal: AbortSignal,
): Promise<Assessment[]> {
	const from = ways.find(({ kind }) => kind === 'force-new-cluster')?.from;
	const kept = ranking.find(({ host }) => host === from)?.rank.committed;
	return Promise.all(
		assessments.map(async each => {
			const disk = isAssessed(each) ? each.disk : undefined;
			const rank = ranking.find(({ host }) => host === each.host.name)?.rank;
			if (disk && rank && isOfNewCluster(rank)) {
				return { ...each, writes: await writesIn(disk, signal) };
			}
			return kept === undefined || !disk?.log || (rank && isOfOtherCluster(rank)) || (committedOf(disk) ?? 0) <= kept
				? each
				: { ...each, disk: await withEntriesBehind(disk, kept, signal) };
		}),
	);
}

/** The writes in the logs that the database of the first member lacks, by index. */
export async function unappliedWrites(disks: readonly MemberDisk[], signal: AbortSignal): Promise<UncommittedEntry[]> {
	const applied = disks[0]?.database?.consistentIndex ?? Infinity;
	const ahead = disks.filter(({ log }) => (log?.lastIndex ?? 0) > applied);
	const entries = await Promise.all(ahead.map(({ document }) => entriesBehind(document, applied, signal)));
	const writes = entries.flat().filter(({ keys }) => !keys.every(isBookkeeping));
	const unique = new Map(writes.map(entry => [`${entry.index} ${entry.term}`, entry]));
	return [...unique.values()].toSorted((a, b) => a.index - b.index);
}

/** Sorts Kubernetes' own keys last, because there are hundreds. */
async function writesIn({ document, database }: MemberDisk, signal: AbortSignal) {
	const keys = new Set<string>();
	const add = (key: Uint8Array) => keys.add(printable(key));
	const target = new Target(document);
	try {
		await target.readDatabase(async each => finish(eachKey(each, add), signal));
	} finally {
		target.close();
	}
	const behind = await entriesBehind(document, database?.consistentIndex ?? 0, signal);
	behind.flatMap(entry => entry.keys).forEach(key => keys.add(key));
	const all = [...keys].filter(key => !isRenewed(key));
	const [own = [], kubernetes = []] = [false, true].map(is => all.filter(key => key.startsWith('/registry/') === is));
	return { count: all.length, kept: [...own, ...kubernetes].slice(0, maxListed) };
}

function* eachKey(database: Database, add: (key: Uint8Array) => void): Generator<undefined, void> {
	for (const { key } of changesOf(database)) {
		add(key);
		yield;
	}
}

async function withEntriesBehind(disk: MemberDisk, index: number, signal: AbortSignal): Promise<MemberDisk> {
	const entries = await entriesBehind(disk.document, index, signal);
	const uncommitted = { count: entries.length, kept: entries.slice(0, maxListed) };
	return { ...disk, ...(disk.log && { log: { ...disk.log, uncommitted } }) };
}

export async function entriesBehind(path: string, index: number, signal: AbortSignal): Promise<UncommittedEntry[]> {
	const target = new Target(path);
	const window = new CommitWindow();
	window.commit(index);
	try {
		// The first read has already reported the damages.
		for await (const item of yieldingBetween(
			walItems(target.wal(), () => undefined),
			signal,
		)) {
			if (item.type === 'entry') {
				window.add(item.entry);
			}
		}
	} finally {
		target.close();
	}
	return window.behind(index).map(({ index: at, term, kind, keys }) => ({
		index: at,
		term,
		request: kind ?? 'unknown',
		keys: keys.map(printable),
	}));
}
