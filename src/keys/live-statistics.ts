import type { Connection } from '../etcd/connection/connection.ts';
import { t } from '../base/localize.ts';
import { groupAndNamespace } from '../storage/format/key-statistics.ts';
import { bytesOf } from '../storage/format/live-keys.ts';
import type { Secrets } from '../connect/connect.ts';
import { LiveKeys } from './live-keys.ts';
import { printable } from '../storage/inspect/printable.ts';
import type { Row } from '../storage/inspect/subcommand.ts';

export interface LiveStatisticsOptions {
	/** Time limit for one page. */
	readonly timeoutMs: number;
	/** Number of keys with the most writes to return. */
	readonly limit: number;
	readonly onKeys: (keys: number) => void;
}

export const liveColumns = () => ({ by: t('grouped by'), name: t('name'), keys: t('keys'), writes: t('writes') });

interface Tally {
	keys: number;
	/** Number of writes since each key was created. */
	writes: number;
}

/** Further groups are counted together. */
const maxGroups = 10_000;

/**
 * Statistics of the keys in a running cluster by resource and namespace, without reading values. Lists all keys page by page
 * with pauses. Only for explicit requests.
 */
export async function liveStatistics(
	connection: Connection,
	secrets: Secrets,
	options: LiveStatisticsOptions,
	signal: AbortSignal,
): Promise<Row[]> {
	const tallies = new Tallies(options.limit);
	const keys = await LiveKeys.open(connection, secrets, options.timeoutMs);
	try {
		for await (const page of keys.all(signal)) {
			page.forEach(({ name, version }) => tallies.add(name, version));
			options.onKeys(tallies.total.keys);
		}
		return [...tallies.rows()];
	} finally {
		keys.close();
	}
}

class Tallies {
	readonly total: Tally = { keys: 0, writes: 0 };
	readonly #groups = new Map<string, Tally>();
	readonly #namespaces = new Map<string, Tally>();
	readonly #limit: number;
	/** Most writes first. */
	#top: { readonly name: string; readonly writes: number }[] = [];

	constructor(limit: number) {
		this.#limit = limit;
	}

	add(name: string, writes: number): void {
		const [group, namespace] = groupAndNamespace(name.split('/', 6), name.startsWith('/'));
		[
			this.total,
			tallyOf(this.#groups, group),
			...(namespace === undefined ? [] : [tallyOf(this.#namespaces, namespace)]),
		].forEach(tally => {
			tally.keys++;
			tally.writes += writes;
		});
		if (this.#top.length < this.#limit || writes > (this.#top.at(-1)?.writes ?? 0)) {
			this.#top.push({ name, writes });
			this.#top = this.#top.sort((a, b) => b.writes - a.writes).slice(0, this.#limit);
		}
	}

	*rows(): Generator<Row> {
		yield { by: 'total', name: '', ...this.total };
		yield* rowsOf('resource', this.#groups);
		yield* rowsOf('namespace', this.#namespaces);
		for (const { name, writes } of this.#top) {
			yield { by: 'most writes', name: printable(bytesOf(name)), keys: 1, writes };
		}
	}
}

function tallyOf(tallies: Map<string, Tally>, name: string): Tally {
	const key = tallies.has(name) || tallies.size < maxGroups ? name : '…';
	const tally = tallies.get(key) ?? { keys: 0, writes: 0 };
	tallies.set(key, tally);
	return tally;
}

function* rowsOf(by: string, tallies: ReadonlyMap<string, Tally>): Generator<Row> {
	for (const [name, tally] of [...tallies].sort(([, a], [, b]) => b.keys - a.keys)) {
		yield { by, name: name === '…' ? name : printable(bytesOf(name)), ...tally };
	}
}
