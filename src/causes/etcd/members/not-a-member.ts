import { currentMembers } from '../../../etcd/analysis/cluster.ts';
import { findingsAbout, nameOf } from '../../../etcd/analysis/names.ts';
import { namesOf } from '../../../base/name-list.ts';
import { unlistedIn } from '../../../etcd/analysis/quorum.ts';
import { cause } from '../../../engine/cause.ts';
import { t } from '../../../base/localize.ts';
import { manual, type Step, type StepMember } from '../../../model/action.ts';
import { stepMember } from '../../../etcd/analysis/votes.ts';
import {
	compareData,
	joinByHand,
	moveDataAside,
	unlessLearner,
	type MemberFacts,
} from '../../../etcd/steps/member-steps.ts';
import { awaitVoters, quorum, respondingVoters, stop } from '../../../etcd/steps/steps.ts';

/** An endpoint belongs to no member in the member list. A removed member stops, and does not start again with its old data. */
export default cause({
	id: 'etcd/not-a-member',
	title: 'Endpoint does not belong to a member',
	isProved: true,
	needs: ['statuses', 'memberLists', 'now'],
	uses: ['metrics', 'manifests'],
	explains: [
		'etcd/member-unreachable',
		'etcd/endpoint-not-advertised',
		'etcd/quorum-at-risk',
		'etcd/even-member-count',
		'etcd/single-member',
	],
	*find(facts, findings) {
		const members = currentMembers(facts);
		const others = unlistedIn(facts);
		// A member that is alone is the subject of `etcd/forced-new-cluster`.
		if (members.length > 1 && others.length > 0) {
			yield {
				because: t('the member list does not contain {0}', namesOf(others.map(nameOf))),
				evidence: [
					t(
						'It contains only {0}. Other members were removed or have another address.',
						namesOf(members.map(({ name, id }) => name || id)),
					),
				],
				action: [
					manual(t('If the member was removed on purpose, remove its endpoint from your clients, and stop here.')),
					...others.map(stepMember).flatMap(member => addAgain(member, facts)),
				],
				reliesOn: { silent: others },
				impact: 'redundancy',
				explains: findingsAbout(findings, others),
			};
		}
	},
});

function addAgain(member: StepMember, facts: MemberFacts): Step[] {
	const voters = respondingVoters(facts);
	const identity = { name: { variable: 'NAME' }, peerUrls: { variable: 'PEER_URL' } };
	const plan: Step = {
		kind: 'plan',
		text: t('Add {0} again. The plan tells you how to start it.', member.name),
		members: [member],
		effect: 'restores',
		needsAllVoters: true,
		calls: [quorum(voters, 'member', 'add', identity.name, identity.peerUrls)],
		intent: { to: 'join' },
		byHand: joinByHand(member, identity, voters.at(-1), undefined),
	};
	return [
		stop([member]),
		compareData(member, voters.at(-1), facts),
		moveDataAside(member, facts),
		manual(t('Set NAME and PEER_URL to the --name and --initial-advertise-peer-urls of {0}.', member.name), {
			intent: { to: 'prepare' },
		}),
		...awaitVoters(facts),
		...unlessLearner(plan, member, facts),
	];
}
