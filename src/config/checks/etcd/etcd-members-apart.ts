import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { minorOf } from '../../../base/version.ts';
import { t } from '../../../base/localize.ts';
import { listedMemberLabel, peersOf } from '../../schema/etcd/etcd-clusters.ts';

/** Members that are more than one minor version apart cannot form a cluster. */
export default configCheck({
	id: 'config/etcd-members-apart',
	title: 'etcd members are more than one minor version apart',
	remedy:
		'Upgrade all members to the same minor version before you upgrade any member further. Restart one member at a time, and only while the cluster tolerates a failure.',
	// Source: etcd's guides to upgrades; a member checks the versions of the others before it joins.
	severity: 'warning',
	comparesFiles: true,
	kinds: ['static-pod', 'workload'],
	*each(root, around) {
		const { own, all } = peersOf(root, around);
		for (const { process } of own) {
			const { version, versionSite } = process;
			const other = all.find(
				each =>
					version &&
					each.process.version?.major === version.major &&
					Math.abs(each.process.version.minor - version.minor) > 1,
			);
			if (version && versionSite && other?.process.version) {
				yield problemAt(
					versionSite,
					t(
						'This is etcd {0}, but the file of "{2}" has etcd {1}.',
						minorOf(version),
						minorOf(other.process.version),
						listedMemberLabel(other),
					),
				);
			}
		}
	},
});
