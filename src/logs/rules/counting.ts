import { remedies } from './remedies.ts';
import type { LogRule } from './rule.ts';
import type { LogTopic } from './topics.ts';

/** Minimum for lines that a healthy cluster also logs occasionally. */
export const often = 5;
export const slowness = { often, countsInExcerpt: true } as const;
export const withError = { fields: ['error'], defersToError: true } as const;
export const ofPeer = { fields: ['remote-peer-id', 'error'], defersToError: true } as const;
export const ofDowngrade = { severity: 'warning', findingRemedy: remedies.downgrade } as const;

/** Adds the topic to the rules. */
export function about(topic: LogTopic, rules: readonly LogRule[]): LogRule[] {
	return rules.map(rule => ({ topic, ...rule }));
}
