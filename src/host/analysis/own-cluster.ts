import { hostOf } from '../../base/hosts.ts';
import type { Member } from '../../model/facts.ts';
import type { HostState } from '../../model/host.ts';
import { etcdFlagsOf, isMemberOfServer } from '../../model/rancher.ts';
import type { Machine } from './machine.ts';

/** The member list in the database of a host. Empty if it has none, or if that could not be read. */
export function listStoredMembers({ etcdData, rancher }: Pick<HostState, 'etcdData' | 'rancher'>): readonly Member[] {
	return etcdData?.members ?? rancher?.members ?? [];
}

/** The member of a host in a list. By its address first, because a wrong name can be the fault. */
export function findOwnMember<T extends Member>(members: readonly T[], state: HostState): T | undefined {
	const { name, 'initial-advertise-peer-urls': advertised = '' } = etcdFlagsOf(state);
	const isNamed = (member: Member): boolean => (state.rancher ? isMemberOfServer(member, state) : member.name === name);
	const tests = [
		({ peerUrls }: Member) => peerUrls.some(url => state.addresses.includes(hostOf(url))),
		(member: Member) => isNamed(member) && member.peerUrls.some(url => advertised.split(',').includes(url)),
		isNamed,
	];
	return tests.map(test => members.filter(test)).find(found => found.length === 1)?.[0];
}

/** What is known about the present members of a cluster. */
export interface PresentCluster {
	/** From members with a leader; empty without one. */
	readonly members: readonly Member[];
	readonly machines: readonly Machine[];
}

/**
 * Whether a database of `machine` with this member list is that of a removed member, or of another cluster. Without a leader, the
 * databases of the other hosts are asked.
 */
export function isOfAnotherCluster(
	stored: readonly Member[],
	{ name, state }: Machine,
	{ members, machines }: PresentCluster,
): boolean {
	if (stored.length === 0) {
		return false;
	}
	const others = machines.filter(other => other.name !== name).map(other => listStoredMembers(other.state));
	const isOnlyOwn = members.length === 1 && findOwnMember(members, state) !== undefined;
	const hasFounded = isOnlyOwn && others.some(list => list.length > 1);
	const lists = members.length > 0 && !hasFounded ? [members] : others.filter(list => list.length > 0);
	const own = findOwnMember(stored, state);
	const sought = own ? [own] : stored;
	// A forced new cluster keeps its ID, but lists nobody else.
	const fits = (list: readonly Member[]): boolean =>
		list.some(({ id }) => sought.some(each => each.id === id)) && (stored.length > 1 || list.length === 1);
	return !lists.every(fits);
}
