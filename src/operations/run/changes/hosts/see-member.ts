import type { GuardCondition } from '../../../changes/hosts/node-action.ts';
import type { HostChanges } from '../../../changes/hosts/services.ts';
import { leaderOf } from '../../../cluster-state.ts';
import type { OwnVotes } from '../../../guard/votes.ts';
import type { Votes } from '../../guard/count-votes.ts';
import { findMemberHost, type SeenCluster } from '../../guard/read-cluster.ts';
import type { EditReview } from '../review-edits.ts';

/** The members when a plan is made. */
export interface SeenMembers {
	readonly cluster: SeenCluster;
	readonly votes: Votes;
}

/** The member of one host when a plan is made. */
export interface SeenMember extends Pick<OwnVotes, 'mayVote' | 'hasAnswered'> {
	readonly condition: GuardCondition;
	readonly hadLeader: boolean;
	readonly isLeader: boolean;
}

interface MemberEffects {
	readonly mayInterrupt: boolean;
	readonly review: EditReview | undefined;
}

/** `host` is the name in the plan. */
export function seeMember(
	host: string,
	changes: HostChanges,
	{ mayInterrupt, review }: MemberEffects,
	{ cluster, votes }: SeenMembers,
): SeenMember {
	const { tally, ownId, mayVote, hasAnswered } = votes(findMemberHost(cluster, host));
	const gate = findGateException(changes, review);
	const removed = changes.others.flatMap(change =>
		change.kind === 'move-manifests' && !change.isReturn ? change.paths : [],
	);
	const condition: GuardCondition = {
		kind: 'node',
		name: changes.machine.name,
		own: { host },
		others: cluster.given.logins.filter(({ ssh }) => ssh.name !== host).map(({ ssh }) => ({ host: ssh.name })),
		voters: tally.voters.map(({ id, name, peerUrls, clientUrls, isLearner }) => ({
			id,
			name,
			peerUrls,
			clientUrls,
			isLearner,
		})),
		...(gate !== undefined && { gate }),
		...(removed.length > 0 && { removed }),
		...(!mayInterrupt && { isIndirect: true }),
	};
	const leader = cluster.live && leaderOf(cluster.live.state);
	return {
		condition,
		mayVote,
		hasAnswered,
		hadLeader: tally.voting.some(({ id }) => id === ownId),
		isLeader: leader !== undefined && leader.id === ownId,
	};
}

const certificateChanges = ['remake-credentials', 'restore-certificate', 'restore-authority'];

/** A renewal and a larger quota end an emergency, so they go on although the members differ. */
function findGateException({ edits, others }: HostChanges, review: EditReview | undefined): string | undefined {
	if (review?.onlyRaisesQuota && others.length === 0) {
		return 'raise-quota';
	}
	const isRenewal = edits.length === 0 && others.some(({ kind }) => certificateChanges.includes(kind));
	return isRenewal ? 'renew-certificates' : undefined;
}
