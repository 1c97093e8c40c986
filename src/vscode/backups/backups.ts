import type { BackupCluster } from '../../app/browse/backup-cluster.ts';
import { Emitter } from '../emitter.ts';

const prefix = 'backup:';

/** Whether a key of a tree item belongs to a backup. */
export function isBackupKey(key: string): boolean {
	return key.startsWith(prefix);
}

/** The backups that are open in the sidebar of this window. Their files are only read. */
export class Backups {
	readonly #open = new Map<string, BackupCluster>();
	readonly #changed = new Emitter<void>();
	readonly onDidChange = this.#changed.event;

	all(): readonly BackupCluster[] {
		return [...this.#open.values()];
	}

	find(key: string | undefined): BackupCluster | undefined {
		return key === undefined ? undefined : this.#open.get(key);
	}

	/** Reads the file again if it is open already: etcd may have written to it. */
	async open(path: string, signal: AbortSignal): Promise<BackupCluster> {
		const { openBackup } = await import('../../backup/node/open-backup.ts');
		const { BackupCluster } = await import('../../app/browse/backup-cluster.ts');
		const cluster = new BackupCluster(`${prefix}${path}`, await openBackup(path, signal));
		this.close(cluster.key);
		return this.#show(cluster);
	}

	/** Shows the same file at another revision or time. */
	async move({ key, backup }: BackupCluster, at: string | undefined): Promise<BackupCluster> {
		const { BackupCluster } = await import('../../app/browse/backup-cluster.ts');
		return this.#show(new BackupCluster(key, backup, at));
	}

	close(key: string): void {
		this.#open.get(key)?.backup.close();
		if (this.#open.delete(key)) {
			this.#changed.fire();
		}
	}

	dispose(): void {
		this.#open.forEach(({ backup }) => backup.close());
	}

	#show(cluster: BackupCluster): BackupCluster {
		this.#open.set(cluster.key, cluster);
		this.#changed.fire();
		return cluster;
	}
}
