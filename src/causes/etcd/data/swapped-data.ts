import { hostOf } from '../../../base/hosts.ts';
import { t } from '../../../base/localize.ts';
import { cause } from '../../../engine/cause.ts';
import type { Step, StepMember } from '../../../model/action.ts';
import type { From, Member } from '../../../model/facts.ts';
import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { findingsAbout } from '../../../etcd/analysis/names.ts';
import { swappedMembers, type Swap } from '../../../etcd/analysis/swapped-members.ts';
import { outageSymptoms } from '../../../etcd/analysis/symptoms.ts';
import { inspectData, type MemberFacts } from '../../../etcd/steps/member-steps.ts';
import { etcdctl, respondingVoters } from '../../../etcd/steps/steps.ts';

/**
 * Disks were attached to the wrong hosts, or hosts swapped addresses. Each of the two members then connects to itself
 * instead of the other.
 */
export default cause({
	id: 'etcd/swapped-data',
	title: 'Two members have swapped their data directories or addresses',
	needs: ['statuses', 'memberLists', 'now'],
	uses: ['manifests', 'metrics', 'peerConnections'],
	explains: [
		...outageSymptoms,
		'etcd/member-name-ambiguous',
		'etcd/endpoint-not-advertised',
		'etcd/advertised-url-unusable',
	],
	*find(facts, findings) {
		for (const swap of swappedMembers(facts)) {
			const { moved, movedAt, other, otherAt, isProved } = swap;
			const hosts = [movedAt, otherAt].map(({ endpoint }) => hostOf(endpoint)).sort();
			yield {
				because: isProved
					? t('the members on {0} and {1} have swapped their data directories or addresses', ...hosts)
					: t('the members on {0} and {1} may have swapped their data directories or addresses', ...hosts),
				evidence: [
					misplacement(moved, movedAt),
					isProved
						? misplacement(other, otherAt)
						: t('{0} accepts connections, but has not joined the cluster.', otherAt.endpoint),
				],
				action: swapPeerUrls(swap, facts),
				impact: 'redundancy',
				anchor: etcdFlagAnchor(['data-dir'], movedAt),
				explains: findingsAbout(findings, [movedAt, { memberId: other.id, endpoint: otherAt.endpoint }]),
			};
		}
	},
});

function misplacement({ id, peerUrls }: Member, { endpoint }: From): string {
	return t('The member {0} responds at {1}, but has the peer URL {2}.', id, endpoint, peerUrls.join(','));
}

/**
 * Stops nothing and moves no data: both peer URLs already lead to the wrong member. The plan of `quorum member update`
 * would refuse while one of the two has not joined.
 */
function swapPeerUrls({ moved, movedAt, other, otherAt, isProved }: Swap, facts: MemberFacts): Step[] {
	const placed = ({ id }: Member, { endpoint }: From): StepMember => ({
		id,
		name: t('the member at {0}', endpoint),
		endpoint,
	});
	const members = [placed(other, otherAt), placed(moved, movedAt)];
	const asked = respondingVoters(facts).findLast(({ id }) => id !== moved.id && id !== other.id) ?? movedAt;
	const update = ({ id }: Member, urls: readonly string[]) =>
		etcdctl(asked, 'member', 'update', id, `--peer-urls=${urls.join(',')}`);
	// No name below `invalid` resolves (RFC 6761).
	const parked = `${URL.parse(other.peerUrls[0] ?? '')?.protocol ?? 'https:'}//swap.invalid:2380`;
	const check = t(
		'Continue only if the data at {0} has the member ID {1}. If it has {2}, {3} runs with a copy of it: stop etcd there, and diagnose again. Reads and writes can fail until the original has joined.',
		hostOf(otherAt.endpoint),
		other.id,
		moved.id,
		hostOf(movedAt.endpoint),
	);
	return [
		...(isProved ? [] : [inspectData(placed(other, otherAt), facts, check)]),
		{
			kind: 'run',
			text: t(
				'Swap the two peer URLs in the member list. etcd refuses a URL that another member has, so the first command sets a placeholder.',
			),
			warning: isProved
				? undefined
				: t('The member that joins can cause an election, in which requests fail for some seconds.'),
			members,
			effect: 'restores',
			calls: [update(other, [parked]), update(moved, other.peerUrls), update(other, moved.peerUrls)],
		},
	];
}
