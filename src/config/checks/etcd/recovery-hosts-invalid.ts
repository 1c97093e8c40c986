import { configCheck } from '../../analysis/config-check.ts';
import { isTrue } from '../../analysis/go-scalar.ts';
import { entriesOf, fieldAt, isOpaque, itemSites, problemAt, renameFix } from '../../analysis/config-tree.ts';
import type { ConfigNode } from '../../../model/facts.ts';
import type { Problem } from '../../../model/finding.ts';
import { nearest } from '../../../base/nearest.ts';
import { t } from '../../../base/localize.ts';
import {
	assertNewName,
	hostKeys,
	InvalidHostError,
	loginKeys,
	readHostEntry,
	type HostEntry,
} from '../../schema/host-entry.ts';

/** Recovery refuses an invalid host and ignores unknown fields. A misspelled one can stop it midway, because a key or file is missing. */
export default configCheck({
	id: 'config/recovery-hosts-invalid',
	title: 'Recovery host entry is invalid',
	remedy: 'Give each host its own name, and "host", "folder" or "lost": true.',
	severity: 'error',
	kinds: ['recovery-hosts'],
	*each(root) {
		const earlier: HostEntry[] = [];
		for (const [index, site] of itemSites(root).entries()) {
			const entries = entriesOf(site);
			const login = fieldAt(site, 'ssh');
			const loginEntries = login ? entriesOf(login) : [];
			yield* unknownKeys(entries, hostKeys);
			yield* unknownKeys(loginEntries, loginKeys);
			if ([site, ...entries, ...loginEntries].some(isOpaque)) {
				continue;
			}
			const where = t('Host {0}', index + 1);
			try {
				const host = readHostEntry(plainValue(site.node), where);
				assertNewName(host, earlier, where);
				const address = fieldAt(site, 'host');
				if (address && host.ssh && earlier.some(other => isSameEtcd(host, other))) {
					yield problemAt(address, t('"{0}" is already defined above.', host.ssh.destination));
				}
				earlier.push(host);
			} catch (error) {
				if (!(error instanceof InvalidHostError)) {
					throw error;
				}
				const field = error.path.length === 0 ? undefined : fieldAt(site, ...error.path);
				const part = field?.node.kind === 'scalar' ? 'value' : 'key';
				yield problemAt(field ?? entries[0] ?? site, error.message, { part });
			}
		}
	},
});

function* unknownKeys(entries: ReturnType<typeof entriesOf>, known: readonly string[]): Generator<Problem> {
	const free = known.filter(name => !entries.some(({ key }) => key === name));
	for (const entry of entries.filter(({ key }) => !known.includes(key))) {
		const meant = nearest(entry.key, free);
		const remedy = t('Correct or remove the field: recovery ignores it.');
		yield meant === undefined
			? problemAt(entry, t('Unknown field "{0}".', entry.key), { part: 'key', severity: 'warning', remedy })
			: problemAt(entry, t('Unknown field "{0}". Did you mean "{1}"?', entry.key, meant), {
					part: 'key',
					remedy,
					fix: renameFix(t('Rename to "{0}"', meant), entry, meant),
				});
	}
}

/** One address can lead to several machines, and one machine can run several members. */
function isSameEtcd(a: HostEntry, b: HostEntry): boolean {
	const place = ({ ssh, unit, dataDir }: HostEntry): string =>
		JSON.stringify([ssh?.destination, ssh?.port, ssh?.configFile, unit, dataDir]);
	return place(a) === place(b);
}

/** As `JSON.parse` returns it. */
function plainValue(node: ConfigNode): unknown {
	if (node.kind === 'map') {
		return Object.fromEntries(node.entries.map(({ key, value }) => [key, plainValue(value)]));
	}
	if (node.kind === 'list') {
		return node.items.map(plainValue);
	}
	const { type, text } = node;
	return { string: text, bool: isTrue(text), int: Number(text), float: Number(text), null: null }[type];
}
