import { manualCause } from '../../engine/cause.ts';
import { t } from '../../base/localize.ts';
import { shellCommand } from '../../base/shell/shell-command.ts';
import { diagnoseHosts, recoverIfGone } from '../../etcd/steps/host-steps.ts';
import { manual } from '../../model/action.ts';
import { findEtcdHosts, findEtcdUrls } from '../../kubernetes/analysis/etcd/known-hosts.ts';
import { findPlace } from '../../procedures/find-place.ts';

const lost = 'kubernetes/api-server-loses-etcd';

/** An API server responds, but cannot reach etcd. It serves only its cache, so lists are old and Leases cannot be renewed. */
export default manualCause({
	id: 'kubernetes/etcd-unreachable',
	title: 'API server cannot reach etcd',
	needs: ['apiServerHealth'],
	uses: ['pods', 'nodes'],
	explains: [lost, 'kubernetes/api-server-not-ready', 'kubernetes/leader-lost', 'kubernetes/node-lease-stale'],
	isFallback: true,
	*find(facts, findings) {
		const evidence = findings
			.filter(({ check, severity }) => check === lost && severity === 'error')
			.map(({ message }) => message);
		if (evidence.length > 0) {
			const byUrls = t(
				'Diagnose etcd by its client URLs: `{0}`. Do not restore a snapshot yet.',
				shellCommand(['quorum', 'diagnose', '--endpoints', findEtcdUrls(facts).join(',') || 'URLS']),
			);
			yield {
				effect: t('The API server is not ready'),
				because: t('it cannot reach etcd'),
				evidence,
				action: [
					diagnoseHosts(t('Find out why etcd is not responding.'), findEtcdHosts(facts)),
					// In a local or a managed cluster, these are not reachable from the user's machine.
					...(findPlace(facts) ? [] : [manual(byUrls)]),
					recoverIfGone(),
				],
				impact: 'outage',
			};
		}
	},
});
