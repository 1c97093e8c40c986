import { basename } from 'node:path';
import { collect, type Collected } from '../../engine/collect.ts';
import { clusterApiRows, type ClusterApiHost } from './cluster-api-rows.ts';
import { backupProbes, clusterAt, type StoredReadable } from '../kubernetes/diagnose-backup.ts';
import type { ShownCluster } from './shown-cluster.ts';
import { resolveRevision, type OpenBackup } from '../../backup/node/open-backup.ts';
import type { Row } from './rows.ts';
import { findDeletions, type Deletions } from '../../backup/node/undelete.ts';

const shownLists = ['nodes', 'pods', 'leases', 'kubeEvents', 'deployments', 'jobs'] as const;

/** A cluster in the sidebar as its etcd had it at one moment. Secrets are hidden, and nothing changes. */
export class BackupCluster implements ShownCluster {
	readonly key: string;
	readonly name: string;
	readonly backup: OpenBackup;
	readonly revision: number;
	/** Milliseconds since 1970; undefined if the backup contains no Leases. */
	readonly writtenAt: number | undefined;
	readonly #cluster: StoredReadable;
	#deletions: Promise<Deletions> | undefined;
	#listed: Promise<Collected> | undefined;

	/** `at` is a revision or time; default: the newest revision. Throws `ExpectedError` if the backup does not have it. */
	constructor(key: string, backup: OpenBackup, at?: string) {
		this.key = key;
		this.name = basename(backup.path);
		this.backup = backup;
		this.revision = resolveRevision(backup, at);
		this.writtenAt = backup.times.timeOf(this.revision);
		this.#cluster = clusterAt(backup, this.revision, this.now());
	}

	now(): number {
		return this.writtenAt ?? Date.now();
	}

	opened(): StoredReadable {
		return this.#cluster;
	}

	/** The lists that the rows of the sidebar show. A list that cannot be read is a gap. */
	listed(bug: (error: unknown) => void): Promise<Collected> {
		const probes = backupProbes(this.#cluster, this.now());
		this.#listed ??= collect(probes, shownLists, new AbortController().signal, (_, error) => bug(error));
		return this.#listed;
	}

	async keptEvents(): Promise<readonly []> {
		return [];
	}

	async clusterApi(host: ClusterApiHost): Promise<{ readonly rows: readonly Row[]; readonly at: number }> {
		const probes = backupProbes(this.#cluster, this.now());
		const rows = clusterApiRows(facts => collect(probes, facts, host.signal, (_, error) => host.bug(error)), host);
		return { rows: await rows, at: this.now() };
	}

	/** Of the whole backup, not only until this moment. */
	deletions(): Promise<Deletions> {
		this.#deletions ??= findDeletions(this.backup, { all: false }, new AbortController().signal);
		return this.#deletions;
	}
}
