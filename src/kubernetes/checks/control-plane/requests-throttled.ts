import { t } from '../../../base/localize.ts';
import { check } from '../../../engine/check.ts';

/** A server that throttles this diagnosis also slows down other clients, and each refused request leaves checks unknown. */
export default check({
	id: 'kubernetes/requests-throttled',
	title: 'Requests of this diagnosis were throttled',
	remedy:
		'Find the client that overloads the API server in the metric apiserver_flowcontrol_rejected_requests_total, and check the rate limit of any proxy in front of it. With a longer timeout, Quorum retries for longer.',
	severity: 'warning',
	needs: ['throttledRequests'],
	*run({ throttledRequests: { delayed, refused } }) {
		if (refused > 0) {
			yield {
				severity: 'error',
				message: t(
					'Requests that failed with HTTP 429 (Too Many Requests): {0}. This diagnosis is incomplete.',
					refused,
				),
				subject: { kind: 'cluster' },
			};
		} else if (delayed > 0) {
			yield {
				message: t('Requests that got HTTP 429 (Too Many Requests) and were answered after a retry: {0}.', delayed),
				subject: { kind: 'cluster' },
			};
		}
	},
});
