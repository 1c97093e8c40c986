import { t } from '../../base/localize.ts';
import { listLinksOf, type Component } from '../../engine/component.ts';
import type { Facts } from '../../model/facts.ts';
import type { LogDigest } from '../../model/log-facts.ts';
import { answersOf } from '../../model/reply.ts';
import { nameOfLog } from '../log-name.ts';
import { findWriter } from '../log-writer.ts';
import { nameOf } from '../reason.ts';

export type NamingFacts = Partial<Pick<Facts, 'logs' | 'memberLists' | 'statuses'>>;

/** What a sentence calls the program of a log. "This member" is clear only if the input shows no other one. */
export function nameWriter(log: LogDigest, facts: NamingFacts): string {
	const { logs = [], statuses = [] } = facts;
	const hasOthers =
		statuses.length > 1 || logs.some(other => other.program === 'etcd' && other.document !== log.document);
	if (log.program !== 'etcd' || !hasOthers) {
		return nameOf(findWriter(log));
	}
	// A member can advertise the address of another one by mistake.
	const isShared = logs.some(other => other !== log && other.addresses?.some(each => log.addresses?.includes(each)));
	const name = log.hasSeveralWriters ? undefined : findName(log.memberId, isShared ? [] : (log.addresses ?? []), facts);
	return name ?? t('the member in {0}', nameFile(log, logs));
}

/** The name of the member that a log misses at this address, or else the address. */
export function namePeer(address: string, { missedPeers = [] }: LogDigest, facts: NamingFacts): string {
	return findName(missedPeers.find(peer => peer.addresses.includes(address))?.id, [address], facts) ?? address;
}

/** Without its folder, unless only that tells the logs apart. */
export function nameFile({ document }: LogDigest, logs: readonly LogDigest[]): string {
	const shorten = (path: string): string => nameOfLog(path).replace(/^.*[/\\]/, '');
	const isUnique = logs.every(other => other.document === document || shorten(other.document) !== shorten(document));
	return isUnique ? shorten(document) : document;
}

/** Undefined if the ID and the addresses fit several members. */
function findName(
	id: string | undefined,
	addresses: readonly string[],
	{ logs = [], memberLists = [] }: NamingFacts,
): string | undefined {
	const ofOwnLogs = logs.flatMap(log => (id !== undefined && log.memberId === id ? (log.addresses ?? []) : []));
	const isOwn = (url: string): boolean => [...addresses, ...ofOwnLogs].some(address => url.endsWith(`//${address}`));
	const listed = answersOf(memberLists)
		.flatMap(({ answer }) => answer.members)
		.filter(member => member.id === id || member.peerUrls.some(isOwn));
	const initial = logs.flatMap(({ initialCluster = '' }) => initialCluster.split(',')).filter(isOwn);
	const names = listed.length > 0 ? listed.map(({ name }) => name) : initial.map(entry => entry.split('=')[0]);
	return new Set(names).size === 1 && names[0] !== '' ? names[0] : undefined;
}

/** The connections of the member that wrote a log. Empty if its ID is not known for sure. */
export function listOwnLinks({ memberId, hasSeveralWriters }: LogDigest): Component[] {
	return listLinksOf(memberId === undefined || hasSeveralWriters ? [] : [{ id: memberId }]);
}
