import { formatBytes } from '../../base/bytes.ts';
import { allKeys, listRoots, type KeyRoot } from '../../keys/key-roots.ts';
import { readSizes } from '../../keys/key-sizes.ts';
import { leasesInWords } from '../../keys/live-keys-in-words.ts';
import type { LiveKeyPage, LiveKeys } from '../../keys/live-keys.ts';
import { t } from '../../base/localize.ts';
import type { KeyTreeRow } from '../../storage/format/key-tree.ts';
import { bytesOf } from '../../storage/format/live-keys.ts';
import { printable } from '../../storage/inspect/printable.ts';
import { OutlineNode } from '../tree/outline-node.ts';
import type { TreeNode } from '../tree/tree-node.ts';

/** A key or a folder of keys; commands of its menu read `name` and `isPrefix`. */
class KeyNode extends OutlineNode {
	readonly name: string;
	readonly isPrefix: boolean;

	constructor(cluster: string, keys: LiveKeys, row: KeyTreeRow, above: string, bytes: number | undefined) {
		const isFolder = row.kind === 'folder';
		const common = {
			id: `${cluster}/keys/${row.name}`,
			// A key can have the name of its folder.
			label: printable(bytesOf(row.name.slice(above.length) || row.name)),
			tooltip: printable(bytesOf(row.name)),
		};
		const command = { command: 'quorum.showKey', title: t('Show Key'), arguments: [{ key: cluster, name: row.name }] };
		super(
			cluster,
			isFolder
				? {
						...common,
						description: t('{0} {0|key|keys}', row.keys),
						icon: 'folder',
						contextValue: 'keyFolder',
					}
				: {
						...common,
						description: bytes === undefined ? '' : formatBytes(bytes),
						icon: 'key',
						contextValue: 'key',
						command,
					},
			isFolder ? () => rowsBelow(cluster, keys, row.name, keys.page(row.name)) : undefined,
		);
		this.name = row.name;
		this.isPrefix = isFolder;
	}
}

/** The keys, leases and users of a running cluster. */
export function keysNode(cluster: string, keys: LiveKeys, roots: readonly KeyRoot[]): TreeNode {
	const id = `${cluster}/keys`;
	return new OutlineNode(
		cluster,
		{ id, label: t('Keys'), icon: 'symbol-key', contextValue: 'allKeys', isOpen: true },
		async () => [
			...(await rowsBelow(cluster, keys, '', listRoots(keys, roots))),
			linesNode(cluster, 'leases', t('Leases and locks'), 'watch', async () => leasesInWords(await keys.leases())),
			// Only root may list them, and root may read all keys.
			...(roots === allKeys
				? [linesNode(cluster, 'users', t('Users and roles'), 'account', () => accountLines(keys))]
				: []),
		],
	);
}

async function rowsBelow(
	cluster: string,
	keys: LiveKeys,
	prefix: string,
	page: Promise<LiveKeyPage>,
): Promise<TreeNode[]> {
	const { rows, revisions, next } = await page;
	const sizes = await readSizes(keys, { revisions });
	const nodes = rows.map(row => new KeyNode(cluster, keys, row, prefix, sizes.get(row.name)));
	if (next === undefined) {
		return nodes;
	}
	const look = { label: t('More keys'), icon: 'ellipsis', contextValue: 'dataGroup' } as const;
	const id = `${cluster}/keys/${next}/more`;
	return [
		...nodes,
		new OutlineNode(cluster, { id, ...look }, () => rowsBelow(cluster, keys, prefix, keys.page(prefix, next))),
	];
}

type Line = readonly [label: string, description: string];

function linesNode(cluster: string, name: string, label: string, icon: string, lines: () => Promise<Line[]>): TreeNode {
	const id = `${cluster}/keys//${name}`;
	return new OutlineNode(cluster, { id, label, icon, contextValue: 'dataGroup' }, async () =>
		(await lines()).map(
			([text, description], at) =>
				new OutlineNode(cluster, { id: `${id}/${at}`, label: text, description, icon, contextValue: 'dataLine' }),
		),
	);
}

async function accountLines(keys: LiveKeys): Promise<Line[]> {
	const { users, roles } = await keys.accounts();
	return [
		...users.map(({ name, roles: own }): Line => [name, own.join(', ') || t('no roles')]),
		...roles.map((role): Line => [role, t('role')]),
	];
}
