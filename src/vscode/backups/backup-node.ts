import { ThemeIcon, type TreeItem } from 'vscode';
import type { BackupCluster } from '../../app/browse/backup-cluster.ts';
import { makeEtcdPodSection } from '../../app/browse/etcd-rows.ts';
import { readSeen } from '../../app/browse/seen.ts';
import type { Deletion } from '../../backup/node/undelete.ts';
import { messageOf } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { localCommand } from '../../base/shell/local-command.ts';
import type { App } from '../app.ts';
import { documentUri } from '../documents/virtual-documents.ts';
import { dayAndTime } from '../ui/time.ts';
import { treeItem } from '../tree/item.ts';
import { noteNode } from '../tree/note-node.ts';
import { checksRows } from '../tree/state-rows.ts';
import type { ClusterRow, TreeNode } from '../tree/tree-node.ts';
import { foundInWords } from '../ui/words-of.ts';
import type { Sections } from '../kubernetes/sections.ts';

/** A backup between the live clusters, with the same sections below it. */
export class BackupNode implements ClusterRow {
	readonly key: string;
	readonly isCluster = true;
	readonly sections: Sections;
	readonly #app: App;
	readonly #cluster: BackupCluster;

	constructor(app: App, cluster: BackupCluster, sections: Sections) {
		this.key = cluster.key;
		this.sections = sections;
		this.#app = app;
		this.#cluster = cluster;
	}

	item(): TreeItem {
		const { name, revision, backup } = this.#cluster;
		const { isDiagnosing, run } = this.#app.clusters.stateOf(this.key);
		const found = isDiagnosing ? [t('diagnosing…')] : run ? [foundInWords(run.report)] : [];
		const words = [t('backup of {0}, read-only', timeInWords(this.#cluster)), ...found];
		return treeItem({
			id: this.key,
			label: name,
			description: words.join(', '),
			tooltip: [`${name}: ${words.join(', ')}`, t('revision {0}', revision), backup.path].join('\n'),
			icon: new ThemeIcon('archive'),
			contextValue: 'kubeBackup',
			children: 'closed',
		});
	}

	async children(): Promise<TreeNode[]> {
		const { clusters, log } = this.#app;
		const { key, backup } = this.#cluster;
		const listed = await this.#cluster.listed(error => log.bug(error));
		const state = clusters.stateOf(key);
		const seen = readSeen(listed, state.run?.report);
		const place = { cluster: key, isCurrent: false, run: state.run, log };
		return [
			...backup.damages.map(({ file, message }, index) =>
				noteNode(`${key}/damage/${index}`, t('Objects may be missing: {0} is damaged. {1}', file, message), 'error'),
			),
			...backup.notes.map((note, index) => noteNode(`${key}/note/${index}`, note, 'warning')),
			new DeletionsNode(this.#app, this.#cluster),
			...this.sections.list({ seen, place, cluster: this.#cluster, etcd: makeEtcdPodSection(seen), row: this }),
			...checksRows(this.#app, state),
		];
	}

	reasonToOpen(): object {
		return this.#cluster;
	}
}

/** `15:29:07`, or the revision if the backup contains no Leases. */
export function timeInWords({ writtenAt, revision }: Pick<BackupCluster, 'writtenAt' | 'revision'>): string {
	return writtenAt === undefined ? t('revision {0}', revision) : dayAndTime(writtenAt);
}

export interface DeletionRow extends TreeNode {
	readonly backupKey: string;
	readonly deletion: Deletion;
}

/** What was deleted in the time that the backup covers. A click shows the object as YAML that can be applied. */
class DeletionsNode implements TreeNode {
	readonly isRequested = true;
	readonly #app: App;
	readonly #cluster: BackupCluster;
	readonly #id: string;

	constructor(app: App, cluster: BackupCluster) {
		this.#app = app;
		this.#cluster = cluster;
		this.#id = `${cluster.key}/deleted`;
	}

	item(): TreeItem {
		return treeItem({
			id: this.#id,
			label: t('Deleted objects'),
			icon: new ThemeIcon('trash'),
			contextValue: 'kubeSection',
			children: 'closed',
		});
	}

	async children(): Promise<TreeNode[]> {
		try {
			const { found, since } = await this.#cluster.deletions();
			const from = since.time === undefined ? t('revision {0}', since.revision) : dayAndTime(since.time);
			const note = found.length === 0 ? t('No deletions found since {0}.', from) : t('Deletions since {0}', from);
			return [
				noteNode(this.#id, note, 'nothing'),
				...found.toSorted((a, b) => b.revision - a.revision).map(each => this.#row(each)),
			];
		} catch (error) {
			this.#app.log.failure(error);
			return [noteNode(this.#id, messageOf(error), 'error')];
		}
	}

	#row(deletion: Deletion): DeletionRow {
		const { label, revision, candidate: object, existsAgain } = deletion;
		const when = [t('deleted {0}', timeOfDeletion(deletion)), ...(existsAgain ? [t('created again')] : [])].join(', ');
		const uri = documentUri('deleted', `${label}.yaml`, JSON.stringify([this.#cluster.key, label, revision]));
		return {
			backupKey: this.#cluster.key,
			deletion,
			item: () =>
				treeItem({
					id: `${this.#id}/${label}/${revision}`,
					label,
					description: when,
					icon: new ThemeIcon(object ? 'discard' : 'lock'),
					contextValue: object ? 'kubeDeleted' : 'kubeRow',
					...(object && { command: { command: 'vscode.open', title: label, arguments: [uri] } }),
					children: 'none',
				}),
		};
	}
}

export function timeOfDeletion({ time, revision, isCompacted }: Deletion): string {
	const when = timeInWords({ writtenAt: time, revision });
	return isCompacted ? t('before {0}', when) : when;
}

/** A deleted object as YAML. The values of Secrets stay hidden. */
export async function renderDeleted({ backups }: App, key: string): Promise<string | undefined> {
	// Written by `DeletionsNode`.
	const [cluster, label, revision] = JSON.parse(key) as [string, string, number];
	const backup = backups.find(cluster);
	const deletions = await backup?.deletions();
	const deletion = deletions?.found.find(each => each.label === label && each.revision === revision);
	if (!backup || !deletions || !deletion?.candidate) {
		return undefined;
	}
	const { kind } = deletion.candidate.object;
	const { comments } = await import('../../backup/node/manifests.ts');
	const { manifestOfOne } = await import('../../backup/node/manifest-of-one.ts');
	const name = [deletion.parts.namespace, deletion.parts.name].filter(Boolean).join('/');
	const restore = t('To restore it, choose "Restore to Cluster…" in its menu.');
	if (kind === 'Secret') {
		const command = localCommand(['quorum', 'undelete', backup.backup.path, 'secret', name, '--reveal']);
		return comments([
			restore,
			t('The values of Secrets are hidden. Choose "Save Manifest…" in its menu, or print them in a terminal:'),
			command,
		]);
	}
	const { yaml, warnings, instructions } = manifestOfOne(deletions, deletion, false);
	const head = [t('Deleted {0}.', timeOfDeletion(deletion)), restore];
	return `${comments([...head, ...(yaml === '' ? warnings : instructions)])}${yaml}`;
}
