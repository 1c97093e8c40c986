import { t } from '../../../base/localize.ts';
import { wholeMessage } from '../../../base/whole-message.ts';
import { check } from '../../../engine/check.ts';
import type { Sample } from '../../../model/facts.ts';
import { fieldOf } from '../../../model/kubernetes.ts';
import { fieldAnchor, problemWith } from '../../analysis/problem.ts';
import { failedCallsOf } from '../../analysis/webhook-calls.ts';
import { deadEndOf, serviceOf, webhooksOf } from '../../analysis/webhooks.ts';

/** Quorum default: one or two calls can fail while a webhook is installed. */
const fewestFailures = 3;

/** A webhook with ready pods still rejects all matching requests if its certificate is wrong or it does not respond. */
export default check({
	id: 'kubernetes/webhook-calls-fail',
	title: 'Admission webhook calls are failing',
	remedy: 'Check the certificate and the caBundle of the webhook, and the network path from the control plane to it.',
	severity: 'error',
	symptomOf: ['spreading'],
	needs: [
		'validatingWebhookConfigurations',
		'mutatingWebhookConfigurations',
		'services',
		'endpointSlices',
		'kubeEvents',
		'deployments',
		'statefulSets',
		'daemonSets',
		'jobs',
		'now',
	],
	helps: ['apiServerMetrics'],
	acceptsPartial: true,
	*run(facts) {
		const samples = Map.groupBy(facts.apiServerMetrics, ({ labels }) => labels['name']);
		for (const { configuration, webhook, name, index, isFatal } of webhooksOf(facts)) {
			const config = fieldOf(webhook, 'clientConfig');
			const service = serviceOf(config);
			// A Service without endpoints has its own check.
			if (!isFatal || (service && deadEndOf(service, facts) !== undefined)) {
				continue;
			}
			const anchor = fieldAnchor(configuration, 'webhooks', index, 'clientConfig');
			const [message, failures] = [failedCallsOf(facts).get(name), failuresIfAll(samples.get(name) ?? [])];
			if (message !== undefined) {
				yield problemWith(configuration, t('Calls to webhook {0} fail: {1}', name, wholeMessage(message)), { anchor });
			} else if (failures >= fewestFailures) {
				const text = t(
					'All {0} {0|call|calls} to webhook {1} since the API server started have failed.',
					failures,
					name,
				);
				yield problemWith(configuration, text, { anchor, severity: 'warning' });
			}
		}
	},
});

/** The number of failed calls; 0 if any call got a response. */
function failuresIfAll(samples: readonly Sample[]): number {
	const sum = (own: readonly Sample[]): number => own.reduce((total, { value }) => total + value, 0);
	const failed = sum(samples.filter(({ labels }) => labels['error_type'] === 'calling_webhook_error'));
	return failed >= sum(samples.filter(({ name }) => name === 'apiserver_admission_webhook_request_total')) ? failed : 0;
}
