import type { Facts, From, Health, Reply } from './facts.ts';

/** The health pages of a member. They need no client certificate, so they can be all that is known of it. */
export function findHealthReply(
	{ health = [] }: Partial<Pick<Facts, 'health'>>,
	member: From,
): Reply<Health> | undefined {
	return health.find(reply => isSameMember(reply, member));
}

/** A member can be reached at several URLs, and its ID is not known while no member responds. */
export function isSameMember(a: From, b: From): boolean {
	if (a.memberId !== undefined && b.memberId !== undefined) {
		return a.memberId === b.memberId;
	}
	return a.endpoint === b.endpoint || (Boolean(a.memberName) && a.memberName === b.memberName);
}

/** The page stops at an alarm, so it then does not say whether the member serves reads. */
export function reportsAlarm({ health }: Health): boolean {
	return /alarm/i.test(health?.reason ?? '');
}

export function reportsNoLeader({ health }: Health): boolean {
	return /no leader/i.test(health?.reason ?? '');
}
