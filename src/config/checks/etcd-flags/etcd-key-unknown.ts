import { configCheck } from '../../analysis/config-check.ts';
import { entriesOf, problemAt, renameFix, type Site } from '../../analysis/config-tree.ts';
import type { Outcome } from '../../../model/finding.ts';
import { nearest } from '../../../base/nearest.ts';
import { minorOf, parseVersion } from '../../../base/version.ts';
import { t } from '../../../base/localize.ts';
import { withSuggestion } from '../../analysis/suggestion.ts';
import { etcdConfigKeys, etcdConfigMinors, type ConfigKeys } from '../../schema/etcd/etcd-config-keys.ts';
import { etcdFlag, newerEtcd } from '../../schema/etcd/etcd-flags.ts';
import { gateFix, gateOf } from '../../schema/etcd/etcd-gates.ts';
import { type Component, etcdProcessesOf } from '../../schema/components.ts';
import { asUnknown, gapOf, isTypo, type Gap } from '../../schema/coverage.ts';
import { adviseOnUnknownName } from '../../../procedures/setting-remedies.ts';

/** etcd silently ignores an unknown key and uses the default. */
export default configCheck({
	id: 'config/etcd-key-unknown',
	title: 'Unknown key in the etcd configuration file',
	remedy: 'Correct the name. etcd ignores this key and uses the default.',
	severity: 'error',
	kinds: ['etcd-config'],
	readsBranches: true,
	*each(root, around) {
		const version = parseVersion(around.targets.etcd ?? '');
		const [process] = etcdProcessesOf(root, around);
		yield* newerEtcd(version);
		const gap = process && gapOf(process);
		const minors = version ? [minorOf(version)] : etcdConfigMinors;
		const tables = minors.map(etcdConfigKeys).filter(table => table !== undefined);
		if (tables.length > 0) {
			yield* judge(root, tables, 'keys', gap, process);
			for (const entry of entriesOf(root).filter(({ key }) => key.endsWith('-transport-security'))) {
				yield* judge(entry, tables, 'tls', gap);
			}
		}
	},
});

function* judge(
	site: Site,
	tables: readonly ConfigKeys[],
	part: keyof ConfigKeys,
	gap: Gap | undefined,
	process?: Component,
): Generator<Outcome> {
	const known = new Set(tables.flatMap(table => Object.keys(table[part])));
	const entries = entriesOf(site);
	for (const entry of entries.filter(({ key }) => !known.has(key))) {
		const bare = part === 'tls' ? entry.key.replace(/^peer-/, '') : entry.key;
		const free = [...known].filter(name => !entries.some(({ key }) => key === name));
		const setting = process?.settings.find(
			({ nameSite, flag }) => flag === entry.key && nameSite.occurrence === entry.occurrence,
		);
		const message = t('etcd has no key "{0}" here.', entry.key);
		if (gateOf(entry.key) !== undefined && known.has('feature-gates')) {
			const fix = process && setting && gateFix(process, setting);
			const remedy = t('Set the feature gate {0} in "feature-gates" instead.', gateOf(entry.key) ?? '');
			yield problemAt(entry, message, { part: 'key', fix, remedy });
			continue;
		}
		const meant = free.includes(bare) ? bare : (newName(bare, free) ?? nearest(bare, free));
		const fix = meant === undefined ? undefined : renameFix(t('Rename to "{0}"', meant), entry, meant);
		const remedy = adviseOnUnknownName(entry.key, meant);
		// The name of a flag is not a key in any release.
		const isMistaken = meant === bare || etcdFlag(entry.key) !== undefined || isTypo(bare, meant);
		yield withSuggestion(asUnknown(problemAt(entry, message, { part: 'key', fix, remedy }), gap, isMistaken), meant);
	}
}

/** etcd 3.7 removed keys that begin with "experimental"; most have a new name. */
function newName(key: string, free: readonly string[]): string | undefined {
	return free.find(name => key === `experimental-${name}`);
}
