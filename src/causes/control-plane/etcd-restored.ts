import { t } from '../../base/localize.ts';
import { manualCause } from '../../engine/cause.ts';
import { manual } from '../../model/action.ts';

const newer = 'kubernetes/cache-newer-than-etcd';

/** The cache of an API server is newer than etcd. The cache no longer changes, so all Leases in it look expired. */
export default manualCause({
	id: 'kubernetes/etcd-restored',
	title: 'etcd was restored while the API server kept running',
	needs: ['cacheSample'],
	explains: [newer, 'kubernetes/leader-lost', 'kubernetes/node-lease-stale'],
	*find(_, findings) {
		const found = findings.find(({ check }) => check === newer);
		if (found) {
			yield {
				because: t('the cache of the API server is newer than etcd, which went back to an older revision'),
				evidence: [found.message],
				action: [manual(found.remedy)],
				reliesOn: { noSplitBrain: true },
				impact: 'api-server',
			};
		}
	},
});
