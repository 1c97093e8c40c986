import { samplesOf, totalOf } from '../../../etcd/analysis/counters.ts';
import type { Sample } from '../../../model/facts.ts';

/** Quorum default: a burst at startup is harmless. */
export const fewestRejections = 10;

/** By FlowSchema, since the API server started. */
export function countRejections(metrics: readonly Sample[]): Map<string, number> {
	const rejected = samplesOf(metrics, 'apiserver_flowcontrol_rejected_requests_total');
	const bySchema = Map.groupBy(rejected, ({ labels }) => labels['flow_schema'] ?? '?');
	return new Map([...bySchema].map(([schema, samples]) => [schema, totalOf(samples)]));
}
