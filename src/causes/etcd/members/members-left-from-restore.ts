import { currentMembers, isLeftover } from '../../../etcd/analysis/cluster.ts';
import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { namesOf } from '../../../base/name-list.ts';
import { outageSymptoms } from '../../../etcd/analysis/symptoms.ts';
import { compareVersions, parseVersion } from '../../../base/version.ts';
import { cause } from '../../../engine/cause.ts';
import type { CheckId } from '../../../model/check-ids.ts';
import type { Finding } from '../../../model/finding.ts';
import { answersOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { manual, type Step } from '../../../model/action.ts';
import type { Facts, Member } from '../../../model/facts.ts';
import { etcdctl, respondingVoters, restart, start, stop } from '../../../etcd/steps/steps.ts';
import { listedMember } from '../../../etcd/analysis/votes.ts';

const alwaysExplained: readonly CheckId[] = [
	'etcd/member-name-ambiguous',
	'etcd/even-member-count',
	'etcd/too-many-members',
	'etcd/peer-inactive',
	'etcd/peer-failures',
	'etcd/quorum-at-risk',
	'etcd/member-not-started',
	'etcd/member-lists-differ',
];

/**
 * The member list contains old members from a restored snapshot. etcd 3.6 only lists them. From 3.7 they are voters, so
 * quorum is lost when the last member is upgraded. Members that go back to 3.6 elect a leader again.
 */
export default cause({
	id: 'etcd/members-left-from-restore',
	title: 'Member list contains members from before a restore',
	isProved: true,
	needs: ['statuses', 'memberLists'],
	explains: [...new Set([...alwaysExplained, ...outageSymptoms])],
	*find(facts, findings) {
		const left = currentMembers(facts).filter(member => isLeftover(member, facts));
		if (left.length > 0) {
			const names = namesOf(left.map(({ name, id }) => name || id));
			const areVoters =
				hasNoLeader(findings) && answersOf(facts.statuses).some(({ answer }) => isNewer(answer.version));
			yield {
				because: areVoters
					? t('etcd 3.7 counts members from before a restore as voters')
					: left.length === 1
						? t('the member list still contains {0} from before a restore', names)
						: t('the member list still contains {0} members from before a restore', left.length),
				evidence: left.map(({ id, name, peerUrls }) =>
					t('{0} ({1}): another member with the same name responds at {2}.', id, name, peerUrls.join(', ')),
				),
				action: actionOf(left, areVoters, facts),
				impact: areVoters ? 'outage' : 'load',
				anchor: etcdFlagAnchor(['initial-cluster']),
				explains: areVoters ? findings : findings.filter(({ check }) => alwaysExplained.includes(check)),
			};
		}
	},
});

function hasNoLeader(findings: readonly Finding[]): boolean {
	return findings.some(({ check }) => check === 'etcd/no-leader' || check === 'etcd/quorum-lost');
}

function isNewer(version: string): boolean {
	const parsed = parseVersion(version);
	return parsed !== undefined && compareVersions(parsed, { major: 3, minor: 7, patch: 0 }) >= 0;
}

/**
 * Observed: etcd 3.6 panics when it removes a member that the raft snapshot from which it started does not have. Only the
 * snapshots that 3.6 writes have these members, so each member must write one and start from it.
 */
function actionOf(left: readonly Member[], areVoters: boolean, facts: Pick<Facts, 'statuses' | 'memberLists'>): Step[] {
	const voters = respondingVoters(facts);
	const members = currentMembers(facts).filter(({ id }) => left.every(each => each.id !== id));
	if (areVoters) {
		// The member that was upgraded last does not respond, so it is not known yet which of its two entries is old.
		const all = [...new Map(members.map(member => [member.peerUrls.join(), listedMember(member)])).values()];
		return [
			stop(all),
			start(all, t('Start all members again with their data, which restores quorum.'), { version: '3.6' }),
			manual(t('Remove no member yet. Diagnose again for the steps that remove the old members.')),
		];
	}
	// The entries of a member that is down cannot be told apart, and it would panic when it returns.
	if (members.some(({ id }) => voters.every(voter => voter.id !== id))) {
		return [manual(t('Remove no member yet. Start all members, and diagnose again with all their endpoints.'))];
	}
	const flag = '--snapshot-count';
	return [
		restart(voters, { setFlags: [`${flag}=1`] }),
		restart(voters, { removeFlags: [flag] }),
		{
			kind: 'run',
			text: t('Remove the members from before the restore. Upgrade to etcd 3.7 only after that.'),
			warning: t('Without both restarts of every member, this crashes etcd 3.6.'),
			results: left.map(({ id }) => ({ kind: 'removed', of: id })),
			calls: left.map(({ id }) => etcdctl(voters.at(-1), 'member', 'remove', id)),
		},
	];
}
