import { etcdImage } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { ofCluster } from '../../analysis/cluster.ts';
import { answered } from '../../../model/reply.ts';
import { parseVersion } from '../../../base/version.ts';
import { t } from '../../../base/localize.ts';
import { byInstallation } from '../../../procedures/remedy.ts';

/** While a downgrade is enabled, members should be replaced by older ones. Until it ends, it blocks upgrades. */
export default check({
	id: 'etcd/downgrade-in-progress',
	title: 'Downgrade is in progress',
	remedy: byInstallation({
		usual:
			'To cancel it, run `quorum downgrade cancel`. To finish it, restart the members with the target version one at a time, the leader last, and only while the cluster tolerates a failure.',
		statefulSet:
			'To cancel it, run `etcdctl downgrade cancel` in a pod. To finish it, restart the members with the target version one at a time, and only while the cluster tolerates a failure.',
	}),
	severity: 'info',
	needs: ['statuses'],
	*run({ statuses }) {
		const members = yield* answered(ofCluster(statuses, statuses), 'statuses');
		const reported = members.find(({ answer }) => answer.downgradeTarget !== undefined);
		if (reported) {
			const waiting = members.filter(
				({ answer }) => !answer.version.startsWith(minorText(reported.answer.downgradeTarget)),
			);
			yield {
				message: t(
					'A downgrade to {0} is in progress; {1} of {2} {2|member|members} still {1|runs|run} another version.',
					reported.answer.downgradeTarget ?? '',
					waiting.length,
					members.length,
				),
				subject: { kind: 'cluster' },
				anchor: etcdImage(waiting[0]),
			};
		} else if (members.length > 0 && members.every(({ answer }) => (parseVersion(answer.version)?.minor ?? 0) < 6)) {
			yield { notApplicable: t('Members before etcd 3.6 do not report downgrades.') };
		}
	},
});

/** `3.5.` for `3.5.0`: the target of a downgrade is a minor version. */
function minorText(target = ''): string {
	return target.replace(/^(\d+\.\d+).*/, '$1.');
}
