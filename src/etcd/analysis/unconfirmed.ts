import { t } from '../../base/localize.ts';
import type { Facts } from '../../model/facts.ts';

/** Appends the reason why the second sample is missing. */
export function unconfirmed(sentence: string, statusesLater: Facts['statusesLater'] = []): string {
	return `${sentence} ${statusesLater.length === 0 ? t('The members were not queried again.') : t('The second request got no response.')}`;
}
