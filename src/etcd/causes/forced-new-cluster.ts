import { formatDuration } from '../../base/duration.ts';
import { t } from '../../base/localize.ts';
import { cause } from '../../engine/cause.ts';
import { manual } from '../../model/action.ts';
import { answersOf } from '../../model/reply.ts';
import { etcdFlagAnchor } from '../analysis/anchors.ts';
import { currentMembers } from '../analysis/cluster.ts';
import { newestOf, uptimeMs } from '../analysis/counters.ts';
import { namesOf } from '../analysis/names.ts';
import { stepMember } from '../analysis/votes.ts';
import {
	contentsInWords,
	identityOf,
	inspectData,
	joinByHand,
	moveDataAside,
	removeByHand,
	replacePlan,
} from './member-steps.ts';
import notAMember, { unlistedIn } from './not-a-member.ts';
import { respondingVoters, start, stop } from './steps.ts';

/**
 * `--force-new-cluster` removes all other members from the list. They end when the forced member tells them so, although they
 * can have newer data. A first kubeadm node that lost its data also lists only itself.
 */
export default cause({
	id: 'etcd/forced-new-cluster',
	title: 'The only member that responds may not have the data',
	needs: ['statuses', 'memberLists', 'now'],
	uses: ['metrics', 'manifests'],
	explains: notAMember.explains,
	*find(facts) {
		const [listed, ...more] = currentMembers(facts);
		const [alone] = respondingVoters(facts);
		const others = unlistedIn(facts).map(stepMember);
		const [asked] = others;
		if (!listed || more.length > 0 || !alone || !asked) {
			return;
		}
		const names = namesOf(others.map(({ name }) => name));
		const [page] = answersOf(facts.metrics ?? []);
		const uptime = page && uptimeMs(newestOf(page), facts.now);
		const contents = contentsInWords([alone], facts);
		const compare = t(
			'Compare the data of {0} with {1}. If {1} has all data that you need, and was left alone on purpose, stop here: move the data of the others aside and add them with `quorum member add NAME PEER-URL`.',
			asked.name,
			alone.name,
		);
		yield {
			because: t('{0} lists only itself, and may have been forced into a cluster of its own', alone.name),
			evidence: [
				t('No response from {0}, where newer data can be. Do not delete it.', names),
				...contents,
				...(uptime === undefined ? [] : [t('{0} started {1} ago.', alone.name, formatDuration(uptime))]),
			],
			action: [
				inspectData(asked, facts, compare),
				stop([alone]),
				manual(t('Remove `--force-new-cluster` from the configuration of {0}, and keep it stopped.', alone.name), {
					members: [alone],
					removeFlags: ['--force-new-cluster'],
				}),
				start(others, t('Start {0} with the existing data.', names)),
				// In a cluster of two, the other member has no quorum to replace this one.
				others.length === 1
					? manual(
							t('If that gives no quorum, run `quorum recover assess --hosts hosts.json` to find the newest data.'),
						)
					: {
							...replacePlan(alone, others, [
								removeByHand(alone, asked),
								moveDataAside(alone, facts),
								...joinByHand(alone, identityOf(listed), asked, undefined),
							]),
							warning: t('Writes that only {0} has accepted stay in its old data.', alone.name),
						},
			],
			impact: 'writes',
			anchor: etcdFlagAnchor(['force-new-cluster', 'initial-cluster'], { memberName: listed.name }),
		};
	},
});
