import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { listedMemberLabel, peersOf } from '../../schema/etcd/etcd-clusters.ts';
import { processKinds, settingOf } from '../../schema/components.ts';

const flags = [
	'heartbeat-interval',
	'election-timeout',
	'quota-backend-bytes',
	'auto-compaction-mode',
	'auto-compaction-retention',
	'max-request-bytes',
];

/** A shorter election timeout on one member causes unnecessary elections. The smallest quota limits the whole cluster. */
export default configCheck({
	id: 'config/etcd-members-tuned-differently',
	title: 'etcd members have different settings',
	remedy:
		'Use the same values for all members. Restart one member at a time, and only while the cluster tolerates a failure.',
	severity: 'warning',
	comparesFiles: true,
	kinds: processKinds,
	*each(root, around) {
		const { own, all } = peersOf(root, around);
		for (const { process } of own) {
			for (const flag of flags) {
				const setting = settingOf(process, flag);
				if (setting?.text === undefined) {
					continue;
				}
				const other = all.find(each => {
					const its = settingOf(each.process, flag);
					return its?.text !== undefined && its.text !== setting.text;
				});
				const its = other && settingOf(other.process, flag);
				if (other && its?.text !== undefined) {
					yield problemAt(
						setting.site,
						t(
							'"{0}" is {1} here, but {2} in the file of "{3}".',
							flag,
							setting.text,
							its.text,
							listedMemberLabel(other),
						),
					);
				}
			}
		}
	},
});
