import { t } from '../base/localize.ts';
import type { FoundCause } from '../model/cause.ts';

/** The only step of a cause that a poll has found. */
export function confirmCause(): string {
	return t('Diagnose this cluster to confirm the cause and to get the steps that fix it.');
}

export function isUnconfirmed({ steps = [] }: Pick<FoundCause, 'steps'>): boolean {
	return steps.some(({ text }) => text === confirmCause());
}
