import { isLoopback } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import type { Facts, Member } from '../../model/facts.ts';
import { sameUrl } from '../../model/members.ts';
import { namesOf } from '../../base/name-list.ts';
import { votersOf } from './quorum.ts';

/** Whether a member advertises only loopback URLs that others also have, as with k0s. Such a URL leads to the local member. */
export function isOnlyLocal({ id, clientUrls }: Member, members: readonly Member[]): boolean {
	const isShared = (url: string): boolean =>
		members.some(other => other.id !== id && other.clientUrls.some(each => sameUrl(each, url)));
	return clientUrls.length > 0 && clientUrls.every(url => isLoopback(url) && isShared(url));
}

/** A note on the voters that were not queried because all advertise the same loopback URL. */
export function notesOnLocalMembers({ statuses = [], memberLists = [] }: Partial<Facts>): string[] {
	const voters = votersOf({ statuses, memberLists });
	const members = voters.map(({ member }) => member);
	const local = voters.filter(({ member, state }) => state === 'not-asked' && isOnlyLocal(member, members));
	const names = namesOf(local.map(({ member }) => member.name).sort());
	return local.length > 0
		? [t('Not queried: {0}. Each is reachable only on its own host. Diagnose it there.', names)]
		: [];
}
