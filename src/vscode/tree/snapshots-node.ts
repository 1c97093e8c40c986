import { env, ThemeColor, ThemeIcon, type TreeItem } from 'vscode';
import type { Catalogued } from '../../operations/run/plans.ts';
import { formatBytes } from '../../base/bytes.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { dayAndTime } from '../ui/time.ts';
import { treeItem } from './item.ts';
import { listSnapshotsOf } from './snapshots-of.ts';
import type { TreeNode } from './tree-node.ts';

/** The row of the snapshots of a connection or a context, if it has any. */
export async function listSnapshotRows(app: App, key: string): Promise<TreeNode[]> {
	const snapshots = await listSnapshotsOf(app, key);
	return snapshots.length === 0 ? [] : [new SnapshotsNode(key, snapshots)];
}

export class SnapshotsNode implements TreeNode {
	readonly #key: string;
	readonly #snapshots: readonly Catalogued[];

	constructor(key: string, snapshots: readonly Catalogued[]) {
		this.#key = key;
		this.#snapshots = snapshots;
	}

	item(): TreeItem {
		const [newest] = this.#snapshots;
		return treeItem({
			id: `${this.#key}/snapshots`,
			label: t('Snapshots'),
			...(newest && { description: t('{0}, newest from {1}', this.#snapshots.length, dayAndTime(newest.takenAt)) }),
			icon: new ThemeIcon('archive'),
			contextValue: 'snapshots',
			children: 'closed',
		});
	}

	children(): TreeNode[] {
		return this.#snapshots.map(snapshot => new SnapshotNode(this.#key, snapshot));
	}
}

class SnapshotNode implements TreeNode {
	/** The path of the file, for the commands of its menu. */
	readonly key: string;
	readonly #connection: string;
	readonly #snapshot: Catalogued;

	constructor(connection: string, snapshot: Catalogued) {
		this.key = snapshot.path;
		this.#connection = connection;
		this.#snapshot = snapshot;
	}

	item(): TreeItem {
		const { path, takenAt, sizeBytes, revision, member, state, rehearsed } = this.#snapshot;
		const tested = rehearsed
			? t('restored successfully on {0}', new Date(rehearsed.at).toLocaleDateString(env.language))
			: '';
		const description = [formatBytes(sizeBytes), t('revision {0}', revision), stateInWords(state), tested]
			.filter(part => part !== '')
			.join(', ');
		return treeItem({
			id: `${this.#connection}/snapshot/${path}`,
			label: dayAndTime(takenAt),
			description,
			tooltip: [path, description, t('saved from {0}', member)].join('\n'),
			icon:
				state === 'good'
					? new ThemeIcon('file-binary')
					: new ThemeIcon('warning', new ThemeColor('list.warningForeground')),
			contextValue: 'snapshot',
			children: 'none',
		});
	}
}

function stateInWords(state: Catalogued['state']): string {
	return {
		good: '',
		doubtful: t('not confirmed by a majority'),
		missing: t('file is missing'),
		changed: t('changed since it was verified'),
		foreign: t('contains another cluster'),
	}[state];
}
