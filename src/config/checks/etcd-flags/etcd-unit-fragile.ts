import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, scalarOf, type Site } from '../../analysis/config-tree.ts';
import type { Fix } from '../../../model/fix.ts';
import { t } from '../../../base/localize.ts';
import { etcdProcessesOf } from '../../schema/components.ts';

/** etcd needs a file descriptor for each client; systemd's default limit is low. */
const minFiles = 40_000;

/** systemd allows few open files by default and does not restart a crashed etcd unless the unit says so. */
export default configCheck({
	id: 'config/etcd-unit-fragile',
	title: 'etcd systemd unit lacks recommended settings',
	remedy: 'Set Type=notify, Restart=always and LimitNOFILE=40000 in the [Service] section.',
	// Source: etcd's contrib/systemd/etcd.service.
	severity: 'info',
	kinds: ['etcd-unit'],
	fixIsRemedy: true,
	*each(root, around) {
		const service = fieldAt(root, 'Service');
		const command = service && fieldAt(service, 'ExecStart');
		if (!service || !command || etcdProcessesOf(root, around).length === 0) {
			return;
		}
		const type = scalarOf(fieldAt(service, 'Type'));
		const restart = scalarOf(fieldAt(service, 'Restart'));
		const files = scalarOf(fieldAt(service, 'LimitNOFILE'));
		if (restart?.text === 'no' || !fieldAt(service, 'Restart')) {
			yield problemAt(restart ?? command, t('systemd does not restart etcd after it stops.'), {
				part: restart ? 'value' : 'key',
				fix: fixOf(service, 'Restart', 'always'),
			});
		}
		if (type && type.text !== 'notify' && type.text !== 'notify-reload') {
			yield problemAt(type, t('Without "notify", systemd does not know when etcd is ready.'), {
				fix: fixOf(service, 'Type', 'notify'),
			});
		}
		if (files && /^\d+$/.test(files.text) && Number(files.text) < minFiles) {
			yield problemAt(files, t('A limit of {0} open files is low for a member with many clients.', files.text), {
				fix: fixOf(service, 'LimitNOFILE', String(minFiles)),
			});
		}
	},
});

function fixOf(service: Site, key: string, value: string): Fix {
	const { document, path } = service;
	const edit = fieldAt(service, key)
		? ({ kind: 'set', path: [...path, key], value } as const)
		: ({ kind: 'insert', path, key, value } as const);
	return { title: t('Use "{0}"', `${key}=${value}`), edits: [{ document: document.id, ...edit }] };
}
