import { calls } from '../../../etcd/client/calls.ts';
import { bytesOf, mapKeyOf } from '../../../storage/format/live-keys.ts';
import { printable } from '../../../storage/inspect/printable.ts';
import type { Comparison, MissingKeys } from '../../gate/comparison.ts';
import type { Comparing } from './compare-members.ts';
import type { MemberReader } from './member-reader.ts';
import { ifServed } from './optional-pages.ts';

/** Quorum defaults. With more keys, `quorum inspect FILE diff OTHER` compares two snapshots. */
const maxKeys = 200_000;
const maxNames = 50;
const listMs = 60_000;

/** The revision of the last change of each key, by `mapKeyOf`. */
type Keys = ReadonlyMap<string, number>;

/** Which keys each side has that another lacks. Reads no values. Leaves out a side whose keys cannot be read. */
export async function findMissingKeys({ sides, differences }: Comparison, how: Comparing): Promise<MissingKeys[]> {
	if (differences.length === 0) {
		return [];
	}
	const firsts = sides.flatMap(side => side.slice(0, 1));
	// Members of one cluster get the same writes meanwhile, so each is read as it was at one moment.
	const isOneCluster = new Set(firsts.map(({ answer }) => answer.leaderId)).size === 1;
	const isOneLog = isOneCluster && new Set(firsts.map(({ answer }) => answer.raftAppliedIndex)).size > 1;
	const common = Math.min(...firsts.map(({ answer }) => answer.revision));
	const lists: { readonly endpoint: string; readonly keys: Keys }[] = [];
	for (const { endpoint, answer } of firsts) {
		const client = how.open(endpoint, listMs);
		const keys = await ifServed(readKeys(client, isOneLog ? common : answer.revision)).finally(() => client.close());
		if (keys) {
			lists.push({ endpoint, keys });
		}
	}
	return lists.flatMap(has =>
		lists.flatMap(lacks => {
			const missing = [...has.keys].filter(([key, revision]) => lacks.keys.get(key) !== revision);
			const names = missing.slice(0, maxNames).map(([key]) => printable(bytesOf(key)));
			return missing.length === 0 ? [] : [{ has: has.endpoint, lacks: lacks.endpoint, count: missing.length, names }];
		}),
	);
}

/** Undefined if there are too many. */
async function readKeys(client: MemberReader, revision: number): Promise<Keys | undefined> {
	const keys = new Map<string, number>();
	for (let from = '\0'; ;) {
		const { pairs, hasMore, count } = await client.call(calls.keysFrom(revision, bytesOf(from)));
		if (count > maxKeys) {
			return undefined;
		}
		pairs.forEach(({ key, changedAt }) => keys.set(mapKeyOf(key), changedAt));
		const last = pairs.map(({ key }) => mapKeyOf(key)).at(-1);
		if (!hasMore || last === undefined || last < from) {
			return keys;
		}
		from = `${last}\0`;
	}
}
