import { t } from '../base/localize.ts';

export const standardInput = '-';

/** What a sentence that begins with a log calls it. */
export function nameOfLog(document: string): string {
	return document === standardInput ? t('Standard input') : document;
}
