import { parseVersion } from '../../../base/version.ts';
import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { etcdProcessesOf, flagKinds } from '../../schema/components.ts';
import { isChosenByKubeadm } from '../../schema/kubernetes-versions.ts';
import { isNewerThanKnown, knownBugsOf } from '../../../etcd/analysis/known-bugs.ts';

/** A pinned image is not updated when a bug is fixed. */
export default configCheck({
	id: 'config/etcd-version-with-known-bug',
	title: 'Configured etcd version has known bugs',
	remedy: 'Use the latest patch release of this minor version, or let kubeadm select the version.',
	severity: 'warning',
	kinds: flagKinds,
	*each(root, around) {
		for (const { version, versionSite } of etcdProcessesOf(root, around)) {
			if (!version || !versionSite || versionSite.node.kind !== 'scalar' || versionSite.node.opaque) {
				continue;
			}
			const known = knownBugsOf(version);
			// The remedy stays in the minor version, so the message counts what its patch releases fix.
			const patch = parseVersion(known.patch?.version ?? '');
			const fixed = patch ? known.bugs.filter(bug => !knownBugsOf(patch).bugs.includes(bug)) : [];
			const { bugs, fixedIn } =
				known.patch && fixed[0] === known.bugs[0] ? { bugs: fixed, fixedIn: known.patch.version } : known;
			const [worst] = bugs;
			if (worst && worst.severity !== 'info') {
				const text = `${version.major}.${version.minor}.${version.patch}`;
				const more = bugs.length - 1;
				const what = more > 0 ? t('{0}, and {1} more', worst.what(), more) : worst.what();
				yield problemAt(versionSite, t('etcd {0} has known bugs: {1}. Fixed in {2}.', text, what, fixedIn), {
					// The default image of kubeadm is only reported as info, except for bugs that lose data.
					...(worst.severity !== 'error' && isChosenByKubeadm(version) && { severity: 'info' }),
				});
			} else if (isNewerThanKnown(version)) {
				const text = `${version.major}.${version.minor}.${version.patch}`;
				yield {
					unknown: t('etcd {0} is newer than this version of Quorum. Its known bugs are not listed.', text),
					missing: ['documents'],
				};
			}
		}
	},
});
