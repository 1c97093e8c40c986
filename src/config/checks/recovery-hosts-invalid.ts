import { configCheck } from '../analysis/config-check.ts';
import {
	entriesOf,
	fieldAt,
	isSet,
	itemSites,
	problemAt,
	renameFix,
	scalarOf,
	type Site,
} from '../analysis/config-tree.ts';
import type { Outcome } from '../../model/finding.ts';
import { nearest } from '../../base/nearest.ts';
import { t } from '../../base/localize.ts';

const known = ['name', 'member_name', 'host', 'username', 'password', 'private_key', 'passphrase', 'backedup_manifest'];

/** etcd-recovery ignores unknown fields. A misspelled one can stop a recovery midway, because a key or file is missing. */
export default configCheck({
	id: 'config/recovery-hosts-invalid',
	title: 'Recovery host entry is invalid',
	remedy: 'For each host, set name, host, username, backedup_manifest, and private_key or password.',
	// Source: pkg/config/config.go of etcd-recovery; its README spells two of the fields differently.
	severity: 'error',
	kinds: ['recovery-hosts'],
	*each(root) {
		const hosts = new Set<string>();
		for (const host of itemSites(root)) {
			yield* judge(host);
			const address = scalarOf(fieldAt(host, 'host'));
			if (address && hosts.has(address.text)) {
				yield problemAt(address, t('"{0}" is already defined above.', address.text));
			}
			hosts.add(address?.text ?? '');
		}
	},
});

function* judge(host: Site): Generator<Outcome> {
	const entries = entriesOf(host);
	for (const entry of entries.filter(({ key }) => !known.includes(key))) {
		const free = known.filter(name => !entries.some(({ key }) => key === name));
		const meant = nearest(entry.key, free);
		const message =
			meant === undefined
				? t('etcd-recovery has no field "{0}".', entry.key)
				: t('etcd-recovery has no field "{0}". Did you mean "{1}"?', entry.key, meant);
		const fix = meant === undefined ? undefined : renameFix(t('Rename to "{0}"', meant), entry, meant);
		yield problemAt(entry, message, { part: 'key', fix });
	}
	const [first] = entries;
	for (const key of ['host', 'username', 'backedup_manifest']) {
		// Misspelled fields were reported above.
		const isMisspelt = entries.some(entry => !known.includes(entry.key) && nearest(entry.key, [key]) !== undefined);
		if (first && !isSet(fieldAt(host, key)) && !isMisspelt) {
			yield problemAt(fieldAt(host, key) ?? first, t('"{0}" is required.', key), {
				part: 'key',
				severity: key === 'host' ? 'error' : 'warning',
			});
		}
	}
}
