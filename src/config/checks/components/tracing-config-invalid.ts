import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, scalarOf } from '../../analysis/config-tree.ts';
import { splitHostPort } from '../../../base/formats/names.ts';
import { t } from '../../../base/localize.ts';

/** The API server validates this file at startup, and exits if it is invalid. */
export default configCheck({
	id: 'config/tracing-config-invalid',
	title: 'Tracing configuration is invalid',
	remedy: 'Set samplingRatePerMillion from 0 to 1000000, and endpoint as host:port, for example localhost:4317.',
	// Source: ValidateTracingConfiguration of k8s.io/component-base.
	severity: 'error',
	kinds: ['apiserver/TracingConfiguration'],
	*each(root) {
		const rate = scalarOf(fieldAt(root, 'samplingRatePerMillion'));
		const value = rate?.node.type === 'int' ? Number(rate.text) : undefined;
		if (rate && value !== undefined && (value < 0 || value > 1_000_000)) {
			yield problemAt(rate, t('{0} is not between 0 and 1000000.', rate.text));
		} else if (rate && value === 1_000_000) {
			yield problemAt(rate, t('Every request is traced, which adds latency on a busy cluster.'), { severity: 'info' });
		}
		const endpoint = scalarOf(fieldAt(root, 'endpoint'));
		const isAddress =
			/^(?:https?|dns|unix|passthrough):/.test(endpoint?.text ?? '') || splitHostPort(endpoint?.text ?? '');
		if (endpoint && endpoint.text !== '' && !isAddress) {
			yield problemAt(endpoint, t('"{0}" is not a valid host and port.', endpoint.text), { severity: 'warning' });
		} else if (endpoint && /^https?:/.test(endpoint.text)) {
			yield problemAt(endpoint, t('Spans are sent over gRPC: remove the scheme from the endpoint.'), {
				severity: 'warning',
			});
		}
	},
});
