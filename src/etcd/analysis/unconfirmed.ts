import { t } from '../../base/localize.ts';
import type { Facts } from '../../model/facts.ts';

/** Adds to a sentence about a missing second sample why it is missing. */
export function unconfirmed(sentence: string, statusesLater: Facts['statusesLater'] = []): string {
	return `${sentence} ${statusesLater.length === 0 ? t('The members were not queried again.') : t('The second request got no response.')}`;
}
