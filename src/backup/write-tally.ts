import type { KubeObject } from '../model/kubernetes.ts';
import type { KeptChange, KeptHistory } from '../storage/format/kept-history.ts';
import { loggedValue } from '../storage/format/logged-changes.ts';
import { builtInAt } from './resources.ts';
import { isUnreadable, storedObject } from './stored-object.ts';
import { creatorsOf, lastRecordedWrite, unknownWriters, writersOfChange, type Writers } from './writers.ts';

export interface Writes {
	count: number;
	bytes: number;
	/** Rejected because another client had changed the object meanwhile. They are in the WAL, too. */
	failed: number;
	/** Number by minute since 1970. */
	readonly minutes: Map<number, number>;
}

/** `manager` is the program that wrote an object, as it names itself, or empty if unknown; `prefix` includes the namespace. */
export const writeGroups = ['manager', 'resource', 'prefix', 'object'] as const;
export type WriteGroup = (typeof writeGroups)[number];

export interface WriteTally {
	readonly total: Writes;
	readonly groups: Readonly<Record<WriteGroup, ReadonlyMap<string, Writes>>>;
}

interface Write {
	readonly name: string;
	readonly isFailed: boolean;
	/** Revision of the version that it replaces; 0 if it creates the object, undefined if unknown. */
	base(): number | undefined;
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
	for (const { name, isFailed, base, read } of writesIn(history, root)) {
		yield;
		const value = read();
		const object = objectIn(value);
		const { managers } = object ? writersOf(history, name, base(), object) : unknownWriters;
		minute = Math.floor(Date.parse((object && lastRecordedWrite(object)) ?? '') / 60_000) || minute;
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
			.map((change, index, changes) => ({
				name,
				main: change.main,
				isFailed: false,
				base: () => (isCreation(history, name, change) ? 0 : changes[index + 1]?.main),
				read: () => (change.isTombstone ? undefined : history.read(name, change).value),
			}))
			.filter(({ main }) => main >= history.oldest),
	);
	const failed = history.failed.filter(({ key }) => key.startsWith(root));
	return [
		...applied.sort((a, b) => a.main - b.main),
		...failed.map(change => ({
			name: change.key,
			isFailed: true,
			base: () => change.expected,
			read: () => loggedValue(change),
		})),
	];
}

function isCreation(history: KeptHistory, name: string, change: KeptChange): boolean {
	return !change.isTombstone && history.read(name, change).createRevision === change.main;
}

function writersOf(history: KeptHistory, name: string, base: number | undefined, object: KubeObject): Writers {
	if (base === 0) {
		return creatorsOf(object);
	}
	const before = base === undefined ? undefined : objectIn(history.at(name, base)?.value);
	return before ? writersOfChange(before, object) : unknownWriters;
}

function objectIn(value: Uint8Array | undefined): KubeObject | undefined {
	const object = value && storedObject({ value, modRevision: 0 });
	return object && !isUnreadable(object) ? object : undefined;
}

function newWrites(): Writes {
	return { count: 0, bytes: 0, failed: 0, minutes: new Map() };
}

function tallyOf(tallies: Map<string, Writes>, name: string): Writes {
	const tally = tallies.get(name) ?? newWrites();
	tallies.set(name, tally);
	return tally;
}
