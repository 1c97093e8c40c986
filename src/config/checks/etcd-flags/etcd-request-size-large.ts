import { formatBytes } from '../../../base/bytes.ts';
import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { etcdKinds, etcdProcessesOf, settingOf } from '../../schema/components.ts';
import { goNumber } from '../../../base/formats/go-values.ts';

const recommendedBytes = 10 * 1024 * 1024;

/** One large request delays all others on every member. The API server has its own limits. */
export default configCheck({
	id: 'config/etcd-request-size-large',
	title: 'etcd accepts very large requests',
	remedy: 'Keep max-request-bytes at 1.5 MiB (1572864), and store large objects outside etcd.',
	// Source: etcd's log "exceeded recommended request limit".
	severity: 'warning',
	kinds: etcdKinds,
	*each(root, around) {
		for (const process of etcdProcessesOf(root, around)) {
			const setting = settingOf(process, 'max-request-bytes');
			const bytes = goNumber(setting?.text) ?? 0;
			if (setting && bytes > recommendedBytes) {
				yield problemAt(setting.site, t('{0} is more than the recommended maximum of 10 MiB.', formatBytes(bytes)));
			}
		}
	},
});
