import { check } from '../../engine/check.ts';
import { diskLabel, diskSubject } from '../analysis/disks.ts';
import { t } from '../../base/localize.ts';

/** etcd 3.6 removed the v2 API and does not start if such keys exist. */
export default check({
	id: 'disk/v2-leftovers',
	title: 'etcd v2 keys are left',
	remedy:
		'Migrate or delete them with etcd 3.5 or earlier before you upgrade to 3.6. Export the keys first: a snapshot does not contain v2 data.',
	// Source: etcd's log "detected disallowed custom content in v2store"
	severity: 'warning',
	needs: ['disks'],
	*run({ disks }) {
		const meant = disks.filter(({ snapFiles }) => snapFiles > 0);
		if (meant.length === 0) {
			yield { notApplicable: t('No raft snapshot files found that could contain v2 keys.') };
		}
		for (const disk of meant) {
			const store = disk.snap?.v2;
			if (!store) {
				yield { unknown: t('{0}: the v2 store cannot be decoded.', diskLabel(disk)), missing: ['disks'] };
			} else if (store.keys > 0) {
				yield {
					message: t(
						'{0}: {1} etcd v2 keys are left, for example {2}.',
						diskLabel(disk),
						store.keys,
						store.examples.join(', '),
					),
					subject: diskSubject(disk),
				};
			}
		}
	},
});
