import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { isLoopback, isPlain } from '../../../base/hosts.ts';
import { answered, labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

/** Metrics contain no keys, but show the size, load and peers of the cluster to any client that can reach the address. */
export default check({
	id: 'etcd/metrics-exposed',
	title: 'Metrics are readable by any client on the network',
	remedy: 'Set --listen-metrics-urls to a loopback address, or allow only the monitoring system to reach the port.',
	needsRestart: true,
	severity: 'info',
	isHygiene: true,
	needs: ['metrics'],
	*run({ metrics }) {
		for (const reply of yield* answered(metrics, 'metrics')) {
			const { url } = reply.answer;
			// `etcd/plain-http` reports client URLs without TLS.
			if (isPlain(url) && !isLoopback(url) && !url.startsWith(reply.endpoint)) {
				yield {
					message: t('{0} serves its metrics at {1} without TLS or a password.', labelOf(reply), url),
					subject: subjectOf(reply),
					anchor: etcdFlagAnchor(['listen-metrics-urls'], reply),
				};
			}
		}
	},
});
