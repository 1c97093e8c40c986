import { isLoopback, isUnspecified } from '../base/hosts.ts';
import type { Facts } from '../model/facts.ts';
import { knownMembers } from '../model/members.ts';
import { formatHostsFile } from '../procedures/recover.ts';

/** A saved text can have any URL, and these need no quotes in a command. */
const plainUrl = /^https?:\/\/\w[\w.-]*:\d+$/;

/** Fills in the placeholders that stand for all members. Only a member list shows that none is left out. */
export function nameMembers(text: string, { memberLists = [] }: Partial<Facts>): string {
	const urls = knownMembers({ memberLists })
		.filter(({ clientUrls }) => clientUrls.length > 0)
		.map(({ clientUrls }) => clientUrls.find(url => plainUrl.test(url) && !isLoopback(url) && !isUnspecified(url)));
	// Members that advertise the same URL are behind a load balancer.
	if (urls.length === 0 || new Set(urls).size < urls.length || !urls.every(url => url !== undefined)) {
		return text;
	}
	return text
		.replace(/(?<=quorum diagnose --endpoints )URLS/g, urls.join(','))
		.replace(formatHostsFile([]), formatHostsFile(urls));
}
