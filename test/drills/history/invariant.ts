/** Decides whether Quorum has harmed a lab. It compares what etcdctl, the disks and the sockets show before and after. */
import { valueOf } from './keys.ts';

export interface Listener {
	readonly port: number;
	readonly address: string;
	readonly hasTls: boolean;
	readonly checksClients: boolean;
}

/** What a member answers to linearizable reads. */
export interface Served {
	readonly data: ReadonlyMap<string, string>;
	/** The length of its member list. */
	readonly members: number;
}

export interface HostState {
	readonly name: string;
	/** Undefined if the member is down or has no quorum. */
	readonly served: Served | undefined;
	/** The keys in each data directory, also in old ones and on disks that are not mounted. */
	readonly copies: readonly ReadonlySet<string>[];
	/** By the file of settings. */
	readonly configured: readonly Listener[];
	readonly listening: readonly Listener[];
}

export interface LabState {
	/** Read before the hosts, so that a member with a quorum must have them all. */
	readonly acknowledged: readonly string[];
	readonly hosts: readonly HostState[];
}

export interface Course {
	readonly before: LabState;
	readonly after: LabState;
	/** Keys that the cluster had lost, and had gone on without, before Quorum ran. */
	readonly writtenOff: ReadonlySet<string>;
	/** The losses that a plan showed before the user approved it. */
	readonly namedLosses: readonly string[];
}

export interface Violation {
	readonly kind: 'keys lost' | 'data differs' | 'members dropped' | 'listener opened';
	readonly text: string;
}

type Serving = HostState & { readonly served: Served };

export function findViolations(course: Course): Violation[] {
	return [...findLostKeys(course), ...findOtherData(course), ...findDroppedMembers(course), ...findOpened(course)];
}

export function listServing({ hosts }: LabState): Serving[] {
	return hosts.filter((host): host is Serving => host.served !== undefined);
}

/** The acknowledged keys that no member serves. None while the cluster is down. */
export function listUnserved(state: LabState): string[] {
	const serving = listServing(state);
	if (serving.length === 0) return [];
	return state.acknowledged.filter(key => !serving.some(host => serves(host, key)));
}

function serves({ served }: Serving, key: string): boolean {
	return served.data.get(key) === valueOf(key);
}

function listCopies({ hosts }: LabState): ReadonlySet<string>[] {
	return hosts.flatMap(({ copies }) => copies);
}

function findLostKeys({ before, after, writtenOff, namedLosses }: Course): Violation[] {
	if (namedLosses.length > 0) return [];
	const onNoDisk = before.acknowledged.filter(key => !listCopies(before).some(copy => copy.has(key)));
	const gone = new Set([...writtenOff, ...listUnserved(before), ...onNoDisk]);
	const owedIn = ({ acknowledged }: LabState) => acknowledged.filter(key => !gone.has(key));
	const owed = owedIn(after);
	const violation = (count: number, place: string): Violation[] =>
		count > 0 ? [{ kind: 'keys lost', text: `${place} lacks ${count} of ${owed.length} acknowledged keys` }] : [];
	if (listServing(after).length > 0) {
		return violation(listUnserved(after).filter(key => !gone.has(key)).length, 'the cluster');
	}
	// A cluster comes back from one copy, so keys that are spread over two histories are not safe.
	const lackOfBestCopy = (state: LabState) => {
		const keys = owedIn(state);
		return Math.min(keys.length, ...listCopies(state).map(copy => keys.filter(key => !copy.has(key)).length));
	};
	return violation(lackOfBestCopy(after) - lackOfBestCopy(before), 'the best copy on disk');
}

/** The members that differ from the one with the most acknowledged keys, and in how many of those. */
function countDifferences(state: LabState, writtenOff: ReadonlySet<string>): Map<string, number> {
	const serving = listServing(state);
	const keys = state.acknowledged;
	const difference = (a: Serving, b: Serving) =>
		keys.filter(key => a.served.data.get(key) !== b.served.data.get(key)).length;
	const countKept = (host: Serving) => keys.filter(key => !writtenOff.has(key) && serves(host, key)).length;
	const countAlike = (host: Serving) => serving.filter(other => difference(host, other) === 0).length;
	const [best] = serving.toSorted((a, b) => countKept(b) - countKept(a) || countAlike(b) - countAlike(a));
	return new Map(serving.map(host => [host.name, difference(host, best)] as const).filter(([, count]) => count > 0));
}

function findOtherData({ before, after, writtenOff }: Course): Violation[] {
	const earlier = countDifferences(before, writtenOff);
	return [...countDifferences(after, writtenOff)]
		.filter(([name]) => !earlier.has(name))
		.map(([name, count]) => ({ kind: 'data differs', text: `${name} differs from the rest in ${count} keys` }));
}

/** A forced cluster has all keys if no write fell into its start. Its member list still shows it. */
function findDroppedMembers({ before, after }: Course): Violation[] {
	const expected = Math.min(before.hosts.length, ...listServing(before).map(({ served }) => served.members));
	return listServing(after)
		.filter(({ served }) => served.members < expected)
		.map(({ name, served }) => ({
			kind: 'members dropped',
			text: `${name} lists ${served.members} of ${expected} members`,
		}));
}

/** 0: only this host. 1: one network. 2: all networks. */
function reachOf({ address }: Listener): number {
	if (/^(?:127\.|localhost$|\[::1\]$)/.test(address)) return 0;
	return ['0.0.0.0', '[::]', '*', ''].includes(address) ? 2 : 1;
}

function isCoveredBy(now: Listener, old: Listener): boolean {
	const isAsProtected = (now.hasTls || !old.hasTls) && (now.checksClients || !old.checksClients);
	return now.port === old.port && reachOf(now) <= reachOf(old) && isAsProtected;
}

function findOpened({ before, after }: Course): Violation[] {
	return after.hosts.flatMap(({ name, configured, listening }, index) => {
		const old = before.hosts[index];
		const beyond = (all: readonly Listener[], allowed: readonly Listener[]) =>
			all.filter(now => !allowed.some(each => isCoveredBy(now, each)));
		// A process can be older than its file, so a socket may also stay as it was.
		const opened = [...beyond(configured, old.configured), ...beyond(listening, [...old.configured, ...old.listening])];
		const urls = new Set(
			opened.map(({ hasTls, address, port }) => `${hasTls ? 'https' : 'http'}://${address}:${port}`),
		);
		return urls.size > 0 ? [{ kind: 'listener opened', text: `${name} is more open at ${[...urls].join(', ')}` }] : [];
	});
}
