import type { Facts } from '../../../model/facts.ts';
import type { Unknown } from '../../../model/finding.ts';
import { t } from '../../../base/localize.ts';

/** An API server without metrics is unknown, not healthy. */
export function* metricsThere(metrics: Facts['apiServerMetrics']): Generator<Unknown> {
	if (metrics.length === 0) {
		yield { unknown: t('The API server returned no metrics.'), missing: ['apiServerMetrics'] };
	}
}

/** The metrics of the API server that checks use; others are dropped during parsing. */
const apiServerMetricNames: readonly string[] = [
	'apiserver_admission_webhook_rejection_count',
	'apiserver_admission_webhook_request_total',
	'apiserver_authorization_decisions_total',
	'apiserver_flowcontrol_rejected_requests_total',
	'apiserver_requested_deprecated_apis',
	'apiserver_resource_objects',
	'apiserver_resource_size_estimate_bytes',
	'apiserver_storage_objects',
	'apiserver_storage_decode_errors_total',
	'apiserver_storage_size_bytes',
	'apiserver_storage_db_total_size_in_bytes',
	'etcd_db_total_size_in_bytes',
	'etcd_request_duration_seconds_bucket',
	'process_start_time_seconds',
];

// The names of a histogram's series start with its family name.
const names = new Set(apiServerMetricNames.flatMap(name => [name, name.replace(/_(bucket|sum|count)$/, '')]));

export function readsApiServerMetric(name: string): boolean {
	return names.has(name);
}
