import { ofCluster } from '../../../etcd/analysis/cluster.ts';
import { etcdImage } from '../../../etcd/analysis/anchors.ts';
import { findingsAbout } from '../../../etcd/analysis/names.ts';
import { outageSymptoms } from '../../../etcd/analysis/symptoms.ts';
import { versionGroupsOf } from '../../../etcd/analysis/version-groups.ts';
import { manualCause } from '../../../engine/cause.ts';
import { answersOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { manual } from '../../../model/action.ts';
import { stepMember } from '../../../etcd/analysis/votes.ts';

/** Members are more than one minor version apart. They reject each other, so the minority does not take part in the cluster. */
export default manualCause({
	id: 'etcd/versions-apart',
	title: 'Member runs an incompatible version',
	needs: ['statuses'],
	explains: ['etcd/version-skew', ...outageSymptoms],
	*find({ statuses }, findings) {
		const skew = findings.find(({ check, severity }) => check === 'etcd/version-skew' && severity === 'error');
		const groups = versionGroupsOf(answersOf(ofCluster(statuses, statuses)));
		groups.sort((a, b) => a.replies.length - b.replies.length);
		const [odd, usual] = [groups[0], groups.at(-1)];
		if (skew && odd && usual && odd !== usual) {
			yield {
				about: odd.names,
				because: t('{0} runs etcd {1}, and most other members {2}', odd.names, odd.text, usual.text),
				evidence: [t('Members more than one minor version apart reject each other.')],
				action: [
					manual(
						t(
							'Start {0} with etcd {1} again. Change the version by one minor version at a time.',
							odd.names,
							usual.text,
						),
						{ members: odd.replies.map(stepMember), effect: 'interrupts' },
					),
				],
				reliesOn: {
					oneCluster: [...odd.replies, ...usual.replies],
					cut: odd.replies.flatMap(a => usual.replies.map(b => [a.answer.memberId, b.answer.memberId] as const)),
				},
				impact: 'redundancy',
				anchor: etcdImage(odd.replies[0]),
				explains: findingsAbout(findings, odd.replies),
			};
		}
	},
});
