import type { KeptHistory } from '../storage/format/kept-history.ts';
import { loggedValue } from '../storage/format/logged-changes.ts';
import { writersOf } from './object-versions.ts';
import { builtInAt } from './resources.ts';
import { isUnreadable, storedObject } from './stored-object.ts';

export interface Writes {
	count: number;
	bytes: number;
	/** Rejected because another client had changed the object meanwhile. They are in the WAL, too. */
	failed: number;
	/** Number by minute since 1970. */
	readonly minutes: Map<number, number>;
}

/** `manager` is the program that wrote an object, as it names itself; `prefix` includes the namespace. */
export const writeGroups = ['manager', 'resource', 'prefix', 'object'] as const;
export type WriteGroup = (typeof writeGroups)[number];

export interface WriteTally {
	readonly total: Writes;
	readonly groups: Readonly<Record<WriteGroup, ReadonlyMap<string, Writes>>>;
}

interface Write {
	readonly name: string;
	readonly isFailed: boolean;
	/** Undefined for a deletion. */
	read(): Uint8Array | undefined;
}

/** Counts the writes that the files still have. `root` is the prefix of the API server. */
export function* writeTally(history: KeptHistory, root: string): Generator<undefined, WriteTally> {
	const groups = { manager: new Map(), resource: new Map(), prefix: new Map(), object: new Map() } as const;
	const total = newWrites();
	// Nodes are stored as `minions`.
	const plurals = new Map(builtInAt(root).map(each => [each.prefix, each.plural]));
	// A deletion has no time: it has that of the write before.
	let minute = 0;
	for (const { name, isFailed, read } of writesIn(history, root)) {
		yield;
		const value = read();
		const { managers, writtenAt = '' } = writersIn(value);
		minute = Math.floor(Date.parse(writtenAt) / 60_000) || minute;
		const parts = name.slice(root.length).split('/');
		const stored = parts.slice(0, parts[0]?.includes('.') || parts[0] === 'services' ? 2 : 1).join('/');
		const resource = plurals.get(`${root}${stored}/`) ?? stored;
		const prefix = `${root}${parts.slice(0, -1).join('/')}/`;
		const names: Readonly<Record<WriteGroup, string>> = {
			manager: managers.join(' / '),
			resource,
			prefix,
			object: name,
		};
		for (const tally of [total, ...writeGroups.map(group => tallyOf(groups[group], names[group]))]) {
			tally.count++;
			tally.bytes += name.length + (value?.length ?? 0);
			tally.failed += isFailed ? 1 : 0;
			tally.minutes.set(minute, (tally.minutes.get(minute) ?? 0) + 1);
		}
	}
	return { total, groups };
}

/** Applied writes by revision, then those that failed. */
function writesIn(history: KeptHistory, root: string): Write[] {
	const applied = Array.from(history.range(root)).flatMap(name =>
		history
			.changes(name)
			.filter(({ main }) => main >= history.oldest)
			.map(change => ({
				name,
				main: change.main,
				isFailed: false,
				read: () => (change.isTombstone ? undefined : history.read(name, change).value),
			})),
	);
	const failed = history.failed.filter(({ key }) => key.startsWith(root));
	return [
		...applied.sort((a, b) => a.main - b.main),
		...failed.map(change => ({ name: change.key, isFailed: true, read: () => loggedValue(change) })),
	];
}

function writersIn(value: Uint8Array | undefined): ReturnType<typeof writersOf> {
	const object = value && storedObject({ value, modRevision: 0 });
	return object && !isUnreadable(object) ? writersOf(object) : { managers: [] };
}

function newWrites(): Writes {
	return { count: 0, bytes: 0, failed: 0, minutes: new Map() };
}

function tallyOf(tallies: Map<string, Writes>, name: string): Writes {
	const tally = tallies.get(name) ?? newWrites();
	tallies.set(name, tally);
	return tally;
}
