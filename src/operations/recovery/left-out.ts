import type { Member } from '../../model/facts.ts';
import type { ActHost } from './act-host.ts';
import { isAssessed, type Assessment } from './assessment.ts';
import type { Decision } from './decide.ts';
import { unlistedReason, type LeftOut } from './force-plan.ts';
import { isHostOf } from './stored-members.ts';

export interface Reached {
	readonly name: string;
	/** The host, or why it cannot be automated. */
	readonly host: ActHost | string;
}

export function reasonFor(name: string | undefined, reached: readonly Reached[]): string {
	return reached.flatMap(each => (each.name === name && typeof each.host === 'string' ? [each.host] : []))[0] ?? '';
}

/**
 * Voters in a snapshot of these hosts that the present data neither lists nor has removed. A member that started empty does not
 * know them, but they may still run.
 */
export function forgottenVoters(
	saved: readonly Member[],
	assessments: readonly Assessment[],
	{ comparison, unlisted }: Decision,
): Member[] {
	const isListed = (member: Member) => assessments.some(each => 'ssh' in each.host && isHostOf(each, member));
	const isKnown = ({ id, peerUrls }: Member) =>
		comparison.identity?.removedIds?.includes(id) ||
		unlisted.some(each => each.peerUrls.some(url => peerUrls.includes(url)));
	return saved.some(isListed) ? saved.filter(member => !member.isLearner && !isListed(member) && !isKnown(member)) : [];
}

/** The hosts that cannot be automated, and the voters that have no host in the hosts file. */
export function leftOut(
	assessments: readonly Assessment[],
	reached: readonly Reached[],
	{ unlisted, comparison }: Decision,
	hosts: readonly ActHost[],
): LeftOut[] {
	const own = hosts.flatMap(({ clientUrl, peerUrl }) => [clientUrl, peerUrl]);
	const urlsOf = (members: readonly Member[]): Pick<LeftOut, 'clientUrls' | 'peerUrls'> => ({
		clientUrls: members.flatMap(({ clientUrls }) => clientUrls).filter(url => !own.includes(url)),
		peerUrls: members.flatMap(({ peerUrls }) => peerUrls).filter(url => !own.includes(url)),
	});
	const listed = assessments
		.filter((each, index) => typeof reached[index]?.host === 'string' && 'ssh' in each.host)
		.map(each => ({
			name: each.host.name,
			reason: isAssessed(each) ? reasonFor(each.host.name, reached) : undefined,
			...urlsOf(comparison.members.filter(member => isHostOf(each, member))),
		}));
	const others = unlisted
		.filter(({ name }) => !listed.some(each => each.name === name))
		.map(member => ({ name: member.name, reason: unlistedReason(member.name), ...urlsOf([member]) }));
	return [...listed, ...others];
}
