import { etcdImage } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { ofCluster } from '../../analysis/cluster.ts';
import { answered, memberNames, subjectOf } from '../../../model/reply.ts';
import { versionGroupsOf, type VersionGroup } from '../../analysis/version-groups.ts';
import { t } from '../../../base/localize.ts';
import { isNewerThanKnown, knownBugsOf, type KnownBugsOf } from '../../analysis/known-bugs.ts';

/** Number of bugs that the message describes; it counts the others. */
const shown = 3;

/** Bugs that damage data or bypass access control are fixed in patch releases, which change little else. */
export default check({
	id: 'etcd/version-with-known-bug',
	title: 'etcd version has known bugs',
	remedy: 'Update the members to the latest patch release of their minor version.',
	needsRestart: true,
	severity: 'warning',
	isHygiene: true,
	needs: ['statuses'],
	*run({ statuses }) {
		for (const group of versionGroupsOf(yield* answered(ofCluster(statuses, statuses), 'statuses'))) {
			const known = knownBugsOf(group.version);
			const [worst] = known.bugs;
			const [only, ...others] = group.replies;
			if (worst && only) {
				yield {
					message: messageOf(group, known),
					severity: worst.severity,
					subject: others.length === 0 ? subjectOf(only) : { kind: 'cluster' },
					anchor: etcdImage(others.length === 0 ? only : {}),
					...(known.patch && {
						proposal: {
							component: 'etcd',
							members: memberNames(group.replies),
							version: { from: group.text, to: known.patch.version },
						},
					}),
				};
			} else if (isNewerThanKnown(group.version)) {
				yield {
					unknown: t('etcd {0} is newer than this version of Quorum. Its known bugs are not listed.', group.text),
					missing: ['statuses'],
				};
			}
		}
	},
});

function messageOf({ text, names }: VersionGroup, known: KnownBugsOf): string {
	const described = known.bugs
		.slice(0, shown)
		.map(({ what }) => what())
		.join('; ');
	const more = known.bugs.length - shown;
	const problems = more > 0 ? t('{0}, and {1} more', described, more) : described;
	return `${t('etcd {0} ({1}) has known bugs: {2}.', text, names, problems)} ${fixWords(known)}`;
}

function fixWords({ patch, fixedIn }: KnownBugsOf): string {
	return patch && patch.version !== fixedIn
		? t('Version {0} fixes some of them, and {1} fixes all.', patch.version, fixedIn)
		: t('Fixed in {0}.', fixedIn);
}
