import type { Facts } from '../../../model/facts.ts';
import type { Unknown } from '../../../model/finding.ts';
import { t } from '../../../base/localize.ts';

/** An API server without metrics is unknown, not healthy. */
export function* metricsThere(metrics: Facts['apiServerMetrics']): Generator<Unknown> {
	if (metrics.length === 0) {
		yield { unknown: t('The API server returned no metrics.'), missing: ['apiServerMetrics'] };
	}
}
