import type { Facts, From } from '../../../model/facts.ts';
import type { Flags } from '../../../model/flags.ts';
import type { HostState } from '../../../model/host.ts';
import { quotaOf, sameUrl } from '../../../model/members.ts';
import { answersOf } from '../../../model/reply.ts';
import { currentMembers } from '../cluster.ts';

/** The host that runs this member, if it was read. */
export function findHostState({ memberName, endpoint }: From, { hosts = [] }: Partial<Facts>): HostState | undefined {
	const isMember = (flags: Flags): boolean =>
		memberName
			? flags['name'] === memberName
			: (flags['advertise-client-urls'] ?? '').split(',').some(url => sameUrl(url, endpoint));
	const found = hosts
		.flatMap(host => ('state' in host ? [host.state] : []))
		.filter(({ components }) => components.some(({ component, flags }) => component === 'etcd' && isMember(flags)));
	return found.length === 1 ? found[0] : undefined;
}

/** The flags that are known to be in effect for a member. A file does not show that, because it can be newer than the process. */
export function readRunningFlags(member: From, facts: Partial<Facts>): Flags {
	const { statuses = [], memberLists = [], metrics = [] } = facts;
	const own = findHostState(member, facts)?.components.find(({ component }) => component === 'etcd')?.process?.flags;
	const status = answersOf(statuses).find(({ answer }) => answer.memberId === member.memberId);
	const quota = status && quotaOf(status, metrics);
	const listed = status && currentMembers({ statuses, memberLists }).find(({ id }) => id === member.memberId);
	return {
		// With a configuration file, etcd ignores all other flags.
		...(own && !('config-file' in own) && own),
		...(quota !== undefined && { 'quota-backend-bytes': String(quota) }),
		...(listed && { 'advertise-client-urls': listed.clientUrls.join(',') }),
	};
}
