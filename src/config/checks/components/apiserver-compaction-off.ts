import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { goDuration } from '../../../base/formats/go-duration.ts';
import { t } from '../../../base/localize.ts';
import { apiServerKinds, apiServersOf, settingOf } from '../../schema/components.ts';

/** The API servers compact etcd every five minutes. Without compaction, the database grows until it reaches its quota. */
export default configCheck({
	id: 'config/apiserver-compaction-off',
	title: 'API server compacts etcd too often or not at all',
	remedy: 'Keep etcd-compaction-interval at 5m0s, unless etcd compacts itself.',
	severity: 'warning',
	kinds: apiServerKinds,
	*each(root, around) {
		for (const server of apiServersOf(root, around)) {
			const setting = settingOf(server, 'etcd-compaction-interval');
			const ms = goDuration(setting?.text ?? '');
			if (setting && ms !== undefined && ms <= 0) {
				yield problemAt(setting.site, t('With 0, old revisions are not removed unless etcd compacts itself.'));
			} else if (setting && ms !== undefined && ms < 60_000) {
				yield problemAt(setting.site, t('Paginated list requests fail when etcd compacts their revision.'));
			}
		}
	},
});
