import { etcdImage } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { ofCluster } from '../../analysis/cluster.ts';
import { answered, subjectOf } from '../../../model/reply.ts';
import { compareVersions, minorOf } from '../../../base/version.ts';
import { upgradeSteps } from '../../analysis/known-bugs.ts';
import { versionGroupsOf } from '../../analysis/version-groups.ts';
import { t } from '../../../base/localize.ts';

/** The newest minor version, from which no upgrade exists. */
const newestMinor = 7;

/** After an upgrade from an older patch release, removed members can reappear and promoted learners can lose their vote. */
export default check({
	id: 'etcd/upgrade-needs-newer-patch',
	title: 'Newer patch release is required before the next upgrade',
	remedy: 'Before you upgrade to the next minor version, update every member to the recommended patch release.',
	needsRestart: true,
	severity: 'info',
	isHygiene: true,
	needs: ['statuses'],
	*run({ statuses }) {
		const groups = versionGroupsOf(yield* answered(ofCluster(statuses, statuses), 'statuses'));
		for (const { text, version, names, replies } of groups) {
			const step = upgradeSteps[minorOf(version)];
			if (version.minor > newestMinor) {
				yield { unknown: t('etcd {0} is newer than this version of Quorum.', text), missing: ['statuses'] };
			}
			if (!step || compareVersions(version, step.needs) >= 0) {
				continue;
			}
			const isUnderWay = groups.some(other => other.version.minor >= step.next);
			const next = `${version.major}.${step.next}`;
			const [only, ...others] = replies;
			yield {
				message: isUnderWay
					? t(
							'The upgrade to {0} is in progress with {1} still on {2}, but {3} was required first.',
							next,
							names,
							text,
							step.advised,
						)
					: t('Before the upgrade to {0}, update {1} from {2} to {3}.', next, names, text, step.advised),
				severity: isUnderWay ? 'warning' : 'info',
				subject: only && others.length === 0 ? subjectOf(only) : { kind: 'cluster' },
				anchor: etcdImage(others.length === 0 ? only : {}),
			};
		}
	},
});
