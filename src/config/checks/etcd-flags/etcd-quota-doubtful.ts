import { formatBytes, GiB } from '../../../base/bytes.ts';
import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { smallestQuotaBytes } from '../../../etcd/analysis/quota-proposal.ts';
import { etcdKinds, etcdProcessesOf, settingOf } from '../../schema/components.ts';
import { setEdits } from '../../schema/fixes/set-edits.ts';
import { goNumber } from '../../../base/formats/go-values.ts';

/** The quota stops a client that writes too much before the disk is full. Above 8 GiB, members start and sync slowly. */
export default configCheck({
	id: 'config/etcd-quota-doubtful',
	title: 'etcd space quota is outside the recommended range',
	remedy: 'Set quota-backend-bytes to a value from 2 GiB (2147483648) to 8 GiB (8589934592).',
	// Source: etcd's log "quota exceeds the maximum value".
	severity: 'warning',
	kinds: etcdKinds,
	*each(root, around) {
		for (const process of etcdProcessesOf(root, around)) {
			const setting = settingOf(process, 'quota-backend-bytes');
			const bytes = goNumber(setting?.text) ?? 0;
			if (!setting || bytes === 0) {
				continue;
			}
			if (bytes < 0) {
				yield problemAt(setting.site, t('A negative value disables the quota, so the database can fill the disk.'));
			} else if (bytes > 8 * GiB) {
				yield problemAt(setting.site, t('{0} is more than the recommended maximum of 8 GiB.', formatBytes(bytes)));
			} else if (bytes < smallestQuotaBytes) {
				const edits = setEdits(process, setting, String(2 * GiB));
				yield problemAt(
					setting.site,
					t('A quota of {0} is reached quickly, and etcd then rejects writes.', formatBytes(bytes)),
					{ fix: edits && { title: t('Raise Quota to {0}', formatBytes(2 * GiB)), edits } },
				);
			}
		}
	},
});
