import { besides, configCheck, type Surroundings } from '../../analysis/config-check.ts';
import { problemAt, rootOf } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { memoize } from '../../../base/memoize.ts';
import type { ConfigDocument } from '../../../model/facts.ts';
import { apiServersOf, etcdProcessesOf, settingOf } from '../../schema/components.ts';

/** An API server that uses only the etcd of another node fails with that node, although etcd also runs on its own node. */
export default configCheck({
	id: 'config/apiserver-etcd-elsewhere',
	title: 'API server uses the etcd member of another node',
	remedy: 'Use https://127.0.0.1:2379, the local etcd member.',
	severity: 'warning',
	comparesFiles: true,
	kinds: ['static-pod'],
	*each(root, around) {
		const servers = apiServersOf(root, around);
		if (servers.length === 0) {
			return;
		}
		const members = membersAmong(besides(root.document, around.documents), around);
		const [member] = members;
		const urls = ['advertise-client-urls', 'listen-client-urls'].map(flag => member && settingOf(member, flag)?.text);
		for (const server of servers) {
			const setting = settingOf(server, 'etcd-servers');
			const isHere = /\/\/(?:127\.|localhost|\[::1\])/.test(setting?.text ?? '');
			// If a folder contains files of several nodes, it is not known which ones run on the same node.
			if (!setting?.text || isHere || members.length > 1 || urls.includes(undefined)) {
				continue;
			}
			const own = urls.flatMap(text => (text ?? '').split(','));
			if (!setting.text.split(',').some(url => own.includes(url))) {
				yield problemAt(setting.site, t('The local etcd member is at {0}.', urls[0] ?? ''));
			}
		}
	},
});

/** Cached, because each API server of the folder asks. Only flags are read, which do not depend on the versions. */
const membersAmong = memoize((documents: readonly ConfigDocument[], around: Surroundings) =>
	documents.filter(({ kind }) => kind === 'static-pod').flatMap(document => etcdProcessesOf(rootOf(document), around)),
);
