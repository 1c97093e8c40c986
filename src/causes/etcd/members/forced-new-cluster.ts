import { formatRoughly } from '../../../base/rough-duration.ts';
import { t } from '../../../base/localize.ts';
import { cause } from '../../../engine/cause.ts';
import { manual, onHost, type Step, type StepMember } from '../../../model/action.ts';
import type { Member } from '../../../model/facts.ts';
import { answersOf } from '../../../model/reply.ts';
import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { currentMembers } from '../../../etcd/analysis/cluster.ts';
import { newestOf, uptimeMs } from '../../../etcd/analysis/counters.ts';
import { unlistedIn } from '../../../etcd/analysis/quorum.ts';
import { stepMember } from '../../../etcd/analysis/votes.ts';
import { startAlone } from '../../../etcd/steps/keep-one-member.ts';
import {
	compareAllHosts,
	contentsInWords,
	dataDirOf,
	identityOf,
	joinByHand,
	moveDataAside,
	removeByHand,
	replacePlan,
	type MemberFacts,
} from '../../../etcd/steps/member-steps.ts';
import notAMember from './not-a-member.ts';
import { hostOf, names, respondingVoters, saveSnapshot, snapshotName, start, stop } from '../../../etcd/steps/steps.ts';

const disagreements = ['etcd/leader-disagreement', 'etcd/member-lists-differ', 'etcd/revision-diverges'] as const;

/**
 * A member lists only itself, although you gave other endpoints. `--force-new-cluster` removes all other members, which
 * can have newer data. A first kubeadm node that lost its data looks the same, and so does the last member after a removal
 * or a recovery. Only the files of the others show which side has the data.
 */
export default cause({
	id: 'etcd/forced-new-cluster',
	title: 'The only member that responds may not have the data',
	needs: ['statuses', 'memberLists', 'now'],
	uses: ['metrics', 'manifests'],
	explains: [...notAMember.explains, ...disagreements],
	*find(facts) {
		const [listed, ...more] = currentMembers(facts);
		const voters = respondingVoters(facts);
		const [alone] = voters;
		const others = unlistedIn(facts).map(stepMember);
		if (!listed || more.length > 0 || !alone) {
			return;
		}
		const anchor = etcdFlagAnchor(['force-new-cluster', 'initial-cluster'], { memberName: listed.name });
		const contents = contentsInWords(voters, facts);
		const forced = voters.filter(({ id }) =>
			answersOf(facts.memberLists).some(({ memberId, answer }) => memberId === id && answer.members[0]?.id === id),
		);
		if (forced.length > 1) {
			yield {
				effect: t('Clients can get different answers'),
				because: t('{0} each list only themselves, and accept writes that the others do not get', names(forced)),
				evidence: contents,
				action: [...forced.map(member => saveSnapshot(member, facts.now)), compareAllHosts()],
				impact: 'writes',
				anchor,
			};
		} else if (others[0] && voters.length === 1) {
			const [page] = answersOf(facts.metrics ?? []);
			const uptime = page && uptimeMs(newestOf(page), facts.now);
			yield {
				effect: t('Data can be missing'),
				because: t('{0} lists only itself, and may have been forced into a cluster of its own', alone.name),
				evidence: [
					t('No response from {0}. Do not delete the data there: it can be newer.', names(others)),
					t('If the cluster had more members, first diagnose again with all endpoints.'),
					...contents,
					...(uptime ? [t('{0} started {1} ago.', alone.name, formatRoughly(uptime))] : []),
				],
				action: [
					...chooseSide(alone, others[0], others, facts),
					...returnToOthers(listed, alone, others[0], others, facts),
				],
				reliesOn: { silent: unlistedIn(facts) },
				impact: 'writes',
				anchor,
			};
		}
	},
});

/** Changes nothing before the decision. A higher revision alone proves nothing, because both sides count their own writes. */
function chooseSide(alone: StepMember, first: StepMember, others: readonly StepMember[], facts: MemberFacts): Step[] {
	const { path, hint } = dataDirOf(first, facts);
	const compare = t(
		'Find out who has the newer data: compare the snapshot with the data of {0}. The last line of the output says which side has writes that the other lacks.',
		names(others),
	);
	return [
		saveSnapshot(alone, facts.now),
		manual(t('Copy the snapshot to the host of {0}.', names(others))),
		manual(compare + hint, {
			members: others,
			host: hostOf(first),
			calls: [onHost('quorum', 'inspect', path(''), 'diff', snapshotName(alone, facts.now))],
			warning: t('The last writes before a crash can be only in the WAL, which is not compared.'),
			isProof: true,
		}),
		manual(t('Decide whose data you need. To keep the data of {0}, skip the next step.', names(others)), {
			intent: { to: 'rebuild' },
			keeps: others,
		}),
		manual(
			t(
				'Only to keep the data of {0}: remove `--force-new-cluster` from its configuration, move the data of {1} aside, and add each of them with `quorum member add NAME PEER-URL`. Then you are done: skip all later steps.',
				alone.name,
				names(others),
			),
			{ discardsData: true },
		),
	];
}

function returnToOthers(
	listed: Member,
	alone: StepMember,
	asked: StepMember,
	others: readonly StepMember[],
	facts: MemberFacts,
): Step[] {
	const warning = t(
		'Writes that only {0} has accepted leave the cluster. They stay in the snapshot and in its old data.',
		alone.name,
	);
	const stopping = [
		{ ...stop([alone]), warning },
		manual(t('Remove `--force-new-cluster` from the configuration of {0}, and keep it stopped.', alone.name), {
			members: [alone],
			removeFlags: ['--force-new-cluster'],
		}),
	];
	const joining = [moveDataAside(alone, facts), ...joinByHand(alone, identityOf(listed), asked, undefined)];
	// In a cluster of two, the other member has no quorum to replace this one.
	if (others.length === 1) {
		return [...stopping, ...startAlone(asked, facts), ...joining];
	}
	return [
		...stopping,
		start(others, t('Start {0} with the existing data.', names(others))),
		replacePlan(alone, others, [removeByHand(alone, asked), ...joining]),
	];
}
