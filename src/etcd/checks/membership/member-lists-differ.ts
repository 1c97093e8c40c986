import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { compared, currentMembers } from '../../analysis/cluster.ts';
import type { Member } from '../../../model/facts.ts';
import { findSeparateClusters } from '../../../model/separate-clusters.ts';
import { labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { composed, onlyIf } from '../../../procedures/remedy.ts';
import { howToReplace } from '../../../procedures/member-remedies.ts';

/** Members with different member lists count different majorities, so two parts of the cluster can each accept writes. */
export default check({
	id: 'etcd/member-lists-differ',
	title: 'Members have different member lists',
	remedy: composed(
		'Wait until a lagging member has caught up.',
		onlyIf('Continue only if the difference remains, and for the member whose list is wrong.', howToReplace),
	),
	severity: 'error',
	guards: 'identity',
	needs: ['memberLists'],
	helps: ['statuses'],
	*run(facts) {
		if (findSeparateClusters(facts).length > 0) {
			yield { notApplicable: t('The endpoints belong to different clusters.') };
			return;
		}
		const lists = yield* compared(facts.memberLists, 'memberLists', facts);
		const right = currentMembers(facts);
		for (const reply of lists) {
			const differences = differencesOf(right, reply.answer.members);
			if (differences.length > 0) {
				yield {
					message: t('The member list of {0} differs: {1}.', labelOf(reply), differences.join('; ')),
					subject: subjectOf(reply),
					anchor: etcdFlagAnchor(['initial-cluster', 'data-dir'], reply),
				};
			}
		}
	},
});

function differencesOf(right: readonly Member[], reported: readonly Member[]): string[] {
	const byId = (members: readonly Member[]) => new Map(members.map(member => [member.id, member]));
	const [rightById, reportedById] = [byId(right), byId(reported)];
	return [
		...right.filter(({ id }) => !reportedById.has(id)).map(({ id, name }) => t('{0} is missing', name || id)),
		...reported
			.filter(({ id }) => !rightById.has(id))
			.map(({ id, name }) => t('{0} is not in the other lists', name || id)),
		...reported.flatMap(member => contradictionsOf(rightById.get(member.id), member)),
	];
}

/** Client URLs are ignored: each member publishes its own at startup, so they arrive at different times. */
function contradictionsOf(right: Member | undefined, reported: Member): string[] {
	if (!right) {
		return [];
	}
	const who = right.name || right.id;
	const peers = (member: Member) => member.peerUrls.toSorted().join(', ');
	return [
		...(right.isLearner === reported.isLearner
			? []
			: [reported.isLearner ? t('{0} is listed as a learner', who) : t('{0} is listed as a voter', who)]),
		...(peers(right) === peers(reported)
			? []
			: [t('{0} has peer URLs {1} instead of {2}', who, peers(reported), peers(right))]),
		...(right.name === reported.name
			? []
			: [t('{0} has the name "{1}" instead of "{2}"', right.id, reported.name, right.name)]),
	];
}
