import { configCheck } from '../../analysis/config-check.ts';
import { booleanOf, fieldAt, problemAt, scalarOf } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { goInteger } from '../../../base/formats/go-values.ts';

const shorthand = /^@(?:every\s+\S+|yearly|annually|monthly|weekly|daily|midnight|hourly)$/;
const field = String.raw`[\d*/,\-A-Za-z?]+`;
const schedule = new RegExp(`^(?:(?:CRON_)?TZ=\\S+\\s+)?${field}(?:\\s+${field}){4}$`);

/** If quorum is lost permanently, the cluster can only be restored from snapshots. */
export default configCheck({
	id: 'config/k3s-snapshots-unsafe',
	title: 'K3s etcd snapshots are disabled or have an invalid schedule',
	remedy: 'Set a schedule with five fields, for example "0 */12 * * *", and keep more than one snapshot.',
	severity: 'warning',
	kinds: ['k3s'],
	*each(root) {
		const off = fieldAt(root, 'etcd-disable-snapshots');
		if (off && booleanOf(off)) {
			yield problemAt(off, t('No snapshots are kept for a restore.'), {
				part: 'key',
				remedy: t('Remove the setting, unless another tool saves snapshots.'),
			});
		}
		const cron = scalarOf(fieldAt(root, 'etcd-snapshot-schedule-cron'));
		if (cron && cron.text !== '' && !shorthand.test(cron.text.trim()) && !schedule.test(cron.text.trim())) {
			yield problemAt(cron, t('"{0}" is not a valid cron schedule with five fields.', cron.text), {
				severity: 'error',
			});
		}
		const kept = scalarOf(fieldAt(root, 'etcd-snapshot-retention'));
		const remedy = t('Set the number of snapshots to keep, for example 5.');
		if (kept?.text === '0') {
			yield problemAt(kept, t('No snapshots are kept for a restore.'), { remedy });
		} else if (kept && goInteger(kept.text) === undefined) {
			yield problemAt(kept, t('"{0}" is not an integer.', kept.text), { severity: 'error', remedy });
		}
	},
});
