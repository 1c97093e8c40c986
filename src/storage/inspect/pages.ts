import { t } from '../../base/localize.ts';
import { pageMap } from '../format/bbolt/bbolt-page-map.ts';
import { finish, yieldingBetween } from '../../base/node/yielding.ts';
import type { Subcommand } from './subcommand.ts';

export const pages: Subcommand = {
	layout: 'table',
	columns: () => ({ id: t('page'), kind: t('kind'), count: t('elements'), overflow: t('overflow') }),
	async *rows(target, _options, signal) {
		const map = await target.readDatabase(database => finish(pageMap(database.pages), signal));
		for await (const row of yieldingBetween(map.rows(), signal)) {
			yield { ...row };
		}
	},
};
