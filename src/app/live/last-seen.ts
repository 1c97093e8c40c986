import type { MemberSummary } from '../../model/members.ts';
import type { LiveMember } from '../../report/live-member.ts';
import type { Sighting } from './sighting.ts';

/** The members whose requests are open since `since`, in milliseconds since 1970. */
export interface Waiting {
	readonly endpoints: readonly string[];
	readonly since: number;
}

/** Each member with the last status that it gave. An API server that fails leads to none, so the known ones stay. */
export function rememberMembers(earlier: readonly LiveMember[], { run, fresh, at }: Sighting): readonly LiveMember[] {
	const { members, kubernetes } = run.report;
	if (members.length === 0 && kubernetes?.isReady === false) {
		return earlier.map(({ id, name, endpoint, last, silentSince }) => ({
			...{ id, name, endpoint, last, silentSince },
			...({ role: 'unknown', reachable: false, asked: false } as const),
		}));
	}
	return members.map(member => {
		const before = findMember(earlier, member);
		const isRead = member.version !== undefined && (fresh.facts.statuses !== undefined || !before?.last);
		const silentSince = member.reachable ? undefined : (before?.silentSince ?? (member.asked ? at : undefined));
		// If no member responds, there is no member list with their names.
		const named = member.id === '' && before ? { ...member, id: before.id, name: before.name } : member;
		return { ...named, last: isRead ? { ...member, at } : before?.last, silentSince };
	});
}

/** The members of a report, with what is remembered of those that lack a status or let a poll wait. */
export function addLapses(
	members: readonly MemberSummary[],
	remembered: readonly LiveMember[],
	waiting: Waiting | undefined,
): readonly LiveMember[] {
	const unasked = remembered.filter(({ asked }) => !asked);
	return (members.length > 0 ? members : unasked).map(member => {
		const before = findMember(remembered, member);
		const last = member.version === undefined ? before?.last : undefined;
		const waitingSince = waiting?.endpoints.includes(member.endpoint) ? waiting.since : undefined;
		const silentSince = (member.reachable ? undefined : before?.silentSince) ?? waitingSince;
		return { ...member, ...(last && { last }), ...(silentSince !== undefined && { silentSince }) };
	});
}

function findMember(all: readonly LiveMember[], { id, endpoint }: MemberSummary): LiveMember | undefined {
	return all.find(each => (each.id && id ? each.id === id : each.endpoint === endpoint));
}
