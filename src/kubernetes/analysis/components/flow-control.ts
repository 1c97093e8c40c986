import { t } from '../../../base/localize.ts';
import type { Facts } from '../../../model/facts.ts';
import { numberOf, textOf } from '../../../model/kubernetes.ts';
import { findByName } from '../lookup.ts';
import { countRejections, fewestRejections } from './rejected-requests.ts';

export const flowControlFacts = ['apiServerMetrics', 'flowSchemas', 'priorityLevels'] as const;

export interface RejectingSchema {
	readonly name: string;
	readonly evidence: readonly string[];
}

/** Source: Kubernetes, the message of a client for HTTP 429. */
export function isTooManyRequests(message: string): boolean {
	return /the server has received too many requests|Too many requests, please try again later/.test(message);
}

/** The one FlowSchema for which the API server has rejected requests. With several, the metrics do not show whose those were. */
export function findRejectingSchema(facts: Partial<Facts>): RejectingSchema | undefined {
	const { apiServerMetrics = [], flowSchemas, priorityLevels } = facts;
	const exists = (name: string): boolean => !flowSchemas || findByName(flowSchemas, undefined, name) !== undefined;
	const [only, other] = [...countRejections(apiServerMetrics)].filter(
		([name, count]) => count >= fewestRejections && exists(name),
	);
	if (!only || other) {
		return undefined;
	}
	const [name, count] = only;
	const schema = flowSchemas && findByName(flowSchemas, undefined, name);
	const levelName = textOf(schema, 'spec', 'priorityLevelConfiguration', 'name') ?? '';
	const level = priorityLevels && findByName(priorityLevels, undefined, levelName);
	const shares = numberOf(level, 'spec', 'limited', 'nominalConcurrencyShares');
	return {
		name,
		evidence: [
			t('The API server has rejected {0} {0|request|requests} of the FlowSchema {1} since it started.', count, name),
			...(shares === undefined
				? []
				: [t('Its priority level {0} has nominalConcurrencyShares: {1}.', levelName, shares)]),
		],
	};
}
