import { metricsThere } from '../../analysis/etcd/api-server-metrics.ts';
import { check } from '../../../engine/check.ts';
import { samplesOf } from '../../../etcd/analysis/counters.ts';
import { t } from '../../../base/localize.ts';

/** These clients stop working after the upgrade that removes the API. */
export default check({
	id: 'kubernetes/deprecated-api-requested',
	title: 'Deprecated API is in use',
	remedy: 'Find the client in the audit log, and move it to the newer API version before the upgrade.',
	severity: 'warning',
	needs: ['apiServerMetrics'],
	*run({ apiServerMetrics }) {
		yield* metricsThere(apiServerMetrics);
		for (const { labels, value } of samplesOf(apiServerMetrics, 'apiserver_requested_deprecated_apis')) {
			const { group = '', version = '', resource = '', removed_release: release = '' } = labels;
			// Without a removal release no action is needed; the API server also counts its own controllers.
			if (value > 0 && release !== '') {
				const name = [group, version].filter(part => part !== '').join('/');
				yield {
					message: t('Clients request {0} in {1}, which is removed in Kubernetes {2}.', resource, name, release),
					subject: { kind: 'cluster' },
				};
			}
		}
	},
});
