import { t } from '../../base/localize.ts';
import { explainOutdated } from './outdated-facts.ts';

export function explainLoading(): string {
	return t('The list is still being read.');
}

export function explainNotKept(): string {
	return t('This data is too large to keep for the next window.');
}

/** Whether a fact of a watched cluster is only on its way, and no request for it has failed. */
export function isPending(gap: string): boolean {
	return [explainLoading(), explainNotKept(), explainOutdated()].includes(gap);
}
