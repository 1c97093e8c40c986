import { formatDuration } from '../../../base/duration.ts';
import { t } from '../../../base/localize.ts';
import { namesOf } from '../../../base/name-list.ts';
import { manualCause } from '../../../engine/cause.ts';
import { manual } from '../../../model/action.ts';
import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { historyFacts, readHistories, type MemberHistory } from '../../../etcd/analysis/history/member-history.ts';
import { exceptOthersDown, findingsOfMember, nameOf } from '../../../etcd/analysis/names.ts';
import { followingFrom, outageSymptoms } from '../../../etcd/analysis/symptoms.ts';
import { stepMember } from '../../../etcd/analysis/votes.ts';
import { findWhyDown } from '../../../etcd/steps/host-steps.ts';

/** The process of a member ends again and again. Only its host shows why. */
export default manualCause({
	id: 'etcd/crash-loop',
	title: 'Member keeps crashing',
	needs: [],
	uses: historyFacts,
	explains: outageSymptoms,
	isFallback: true,
	*find(facts, findings) {
		const signs = findings.filter(({ check }) => check === 'etcd/member-crash-loop');
		const looping = readHistories(facts).filter(({ member }) => findingsOfMember(signs, member).length > 0);
		const [first] = looping;
		if (!first) {
			return;
		}
		const members = looping.map(({ member }) => member);
		const [name, names] = [nameOf(first.member), namesOf(members.map(nameOf))];
		const isLost =
			findings.some(({ check }) => check === 'etcd/quorum-lost') || looping.length === facts.statuses?.length;
		const hasEnded = looping.some(({ endsSeen = 0 }) => endsSeen > 0);
		const down = findings.filter(({ check }) => check === 'etcd/member-unreachable');
		// Restarts that only a peer has counted can be over. The missing vote is that of the member that is down now.
		const isSecondary =
			!hasEnded && down.length > 0 && members.every(each => findingsOfMember(down, each).length === 0);
		const fix = t(
			'Fix what makes {0} exit. If its log shows no error, check for an out-of-memory kill and a failed liveness probe. Keep its data, and do not restart other members meanwhile.',
			names,
		);
		yield {
			isPointer: true,
			// A removed member ends at each start.
			followsFrom: other =>
				other.id === 'etcd/not-a-member' && members.every(each => findingsOfMember(other.findings, each).length > 0),
			// If it ended while it was asked, its ports and connections show nothing else.
			isFallback: !facts.presence || !hasEnded,
			about: names,
			because: looping.length === 1 ? t('{0} keeps crashing', name) : t('{0} keep crashing', names),
			evidence: [
				...signs.map(({ message }) => message),
				...looping.flatMap(describeEnds),
				...(hasEnded ? [] : [t('If the restarts were planned, or their reason is fixed, diagnose again in a minute.')]),
			],
			action: [
				findWhyDown(members.map(stepMember)),
				manual(fix, { members: members.map(stepMember), effect: 'restores' }),
			],
			// The requests of its clients fail at each end, also while the others have a quorum.
			isUrgent: !isSecondary,
			impact: isLost ? 'outage' : 'redundancy',
			anchor: etcdFlagAnchor(['data-dir'], first.member),
			explains: exceptOthersDown(followingFrom(findings, members, { statuses: [], ...facts }), members),
			...(isSecondary && { impact: 'redundancy', explains: signs }),
		};
	},
});

function describeEnds({ member, lastLifeMs, dropOuts }: MemberHistory): string[] {
	const name = nameOf(member);
	if (lastLifeMs !== undefined) {
		return [t('{0} ran for about {1} before it last exited.', name, formatDuration(Math.max(1, lastLifeMs)))];
	}
	return dropOuts ? [t('{0} has counted the lost connections to {1}.', nameOf(dropOuts.peer), name)] : [];
}
