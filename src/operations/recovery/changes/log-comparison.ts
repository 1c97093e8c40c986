import { t } from '../../../base/localize.ts';
import type { RaftEntry, WalMetadata } from '../../../storage/format/wal/raft-entry.ts';
import type { WalItem } from '../../../storage/format/wal/wal-log.ts';
import { printable } from '../../../storage/inspect/printable.ts';
import type { Seen } from '../../executor.ts';
import type { LogCondition } from '../../plan.ts';
import { isBookkeeping } from '../losses.ts';

interface Entry {
	readonly index: number;
	readonly term: number;
	/** Its first key that is not bookkeeping. */
	readonly key: string | undefined;
	readonly isChange: boolean;
}

/** What a running cluster logs although no client changes keys, users or members. */
const routineRequests = new Set([
	...['empty', 'alarm', 'compaction', 'lease_grant', 'lease_revoke', 'lease_checkpoint', 'v2', 'range'],
	...['authenticate', 'auth_status', 'auth_user_get', 'auth_user_list', 'auth_role_get', 'auth_role_list'],
	...['cluster_version_set', 'cluster_member_attr_set'],
]);

/**
 * Compares the WAL of a member with the reading of a plan. Two logs that have an entry with the same index and term are equal
 * up to it (Raft, "Log Matching"), and the revision follows from the log. The current term is not compared: it rises with each
 * failed election. The term of the last entry changes only if there was a leader.
 */
export class LogComparison {
	/** The first entry that the comparison needs. */
	readonly firstIndex: number;
	readonly #condition: LogCondition;
	readonly #entries: Entry[] = [];
	#metadata: WalMetadata | undefined;

	/** `savedIndex` is the last entry in the snapshot that the condition names. */
	constructor(condition: LogCondition, savedIndex = Infinity) {
		this.#condition = condition;
		this.firstIndex = Math.min(condition.index, savedIndex);
	}

	add(item: WalItem): void {
		if (item.type === 'metadata') {
			this.#metadata = item.metadata;
		} else if (item.type === 'entry') {
			// A new leader has replaced them.
			while ((this.#entries.at(-1)?.index ?? -1) >= item.entry.index) {
				this.#entries.pop();
			}
			this.#entries.push(entryOf(item.entry));
		} else if (item.type === 'snapshot' && item.snapshot.index > (this.#entries.at(-1)?.index ?? 0)) {
			// A snapshot from the leader stands for entries that are not known.
			this.#entries.push({ index: item.snapshot.index, term: item.snapshot.term, key: undefined, isChange: true });
		}
	}

	result(hasDatabase: boolean): Seen {
		const change = this.#findOtherFiles(hasDatabase) ?? (this.#metadata && this.#findNewEntries());
		return {
			holds: change === undefined,
			reported: change ?? t('The data of {0} is unchanged.', this.#condition.host),
		};
	}

	#findOtherFiles(hasDatabase: boolean): string | undefined {
		const { host, clusterId, memberId, hadDatabase, mayBeGone } = this.#condition;
		const now = this.#metadata;
		if (now && (now.clusterId !== clusterId || now.memberId !== memberId)) {
			return t('{0} has other data now: that of member {1} of cluster {2}.', host, now.memberId, now.clusterId);
		}
		const isGone = (hadDatabase && !hasDatabase) || (memberId !== undefined && !now);
		return isGone && !mayBeGone ? t('The database or the WAL of {0} is gone.', host) : undefined;
	}

	#findNewEntries(): string | undefined {
		const { host, index, term, allows, savedIn } = this.#condition;
		if (allows === 'entries') {
			return undefined;
		}
		const last = this.#entries.at(-1) ?? { index: 0, term: 0 };
		const later = this.#entries.filter(entry => entry.index > index);
		const isContinued =
			(index === 0 || this.#entries.some(entry => entry.index === index && entry.term === (term ?? entry.term))) &&
			later.length === last.index - index;
		if (!isContinued || later.some(({ isChange }) => isChange || allows === undefined)) {
			const keys = [...new Set(later.flatMap(({ key }) => key ?? []))];
			const moved = t(
				'The log of {0} ended at entry {1}, and now ends at entry {2} of term {3}.',
				host,
				index,
				last.index,
				last.term,
			);
			const examples = keys.slice(0, 3).join(', ');
			return keys.length === 0
				? moved
				: `${moved} ${t('New writes to {0} {0|key|keys}, such as: {1}.', keys.length, examples)}`;
		}
		const unsaved = this.#entries.find(entry => entry.index > this.firstIndex && entry.key !== undefined);
		return unsaved && t('{0} lacks the write to {1} that {2} has.', savedIn ?? '', unsaved.key ?? '', host);
	}
}

function entryOf({ index, term, request }: RaftEntry): Entry {
	const { kind = 'unknown', keys = [] } = request ?? {};
	const isRoutine = routineRequests.has(kind);
	const key = isRoutine ? undefined : keys.map(printable).find(each => !isBookkeeping(each));
	const isOnlyBookkeeping = key === undefined && (kind === 'put' || kind === 'txn');
	return { index, term, key, isChange: !isRoutine && !isOnlyBookkeeping };
}
