import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { isDown } from '../../analysis/quorum.ts';
import { labelOf, failedReplies, subjectOf, omitted } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

/** Another service responds, such as a proxy, a metrics port or the peer port, so the member was not checked. */
export default check({
	id: 'etcd/not-etcd',
	title: 'Endpoint is not an etcd client URL',
	remedy: 'Set the client URL of the member (default port 2379), not its peer, metrics or proxy address.',
	severity: 'error',
	needs: ['statuses'],
	*run({ statuses }) {
		yield* omitted(statuses, 'statuses');
		for (const silent of failedReplies(statuses)) {
			if (silent.silence.stage === 'protocol') {
				yield {
					message: t('The service at {0} is not etcd: {1}', labelOf(silent), silent.silence.message),
					subject: subjectOf(silent),
					...(silent.silence.cause === 'may-need-tls' && {
						remedy: t(
							'Use https:// in the endpoint. If it is a proxy or load balancer, check its backends, and diagnose with the client URLs of the members.',
						),
					}),
					anchor: etcdFlagAnchor(['listen-client-urls', 'advertise-client-urls'], silent),
				};
			} else if (isDown(silent) || silent.silence.stage === 'tls') {
				yield { unknown: t('{0}: {1}', labelOf(silent), silent.silence.message), missing: ['statuses'] };
			}
		}
	},
});
