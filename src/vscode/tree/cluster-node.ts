import type { TreeItem } from 'vscode';
import type { LiveKeys } from '../../keys/live-keys.ts';
import { isUnlocked } from '../../etcd/connection/connection.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { sourceOf, type Cluster, type ClusterState } from '../clusters/cluster.ts';
import type { SavedConnection } from '../connection/saved-connection.ts';
import { dialsFrom } from '../connection/host-name.ts';
import { asOf } from '../ui/time.ts';
import { foundInWords } from '../ui/words-of.ts';
import { healthInWords } from './cluster-words.ts';
import type { ContextValue } from './context-values.ts';
import { treeItem } from './item.ts';
import { memberNodes } from './member-node.ts';
import { listSnapshotRows } from './snapshots-node.ts';
import { checksRows, connectRows, healthIcon, healthLines } from './state-rows.ts';
import type { ClusterRow, TreeNode } from './tree-node.ts';

/** A saved connection or an opened report, with its members. */
export class ClusterNode implements ClusterRow {
	readonly key: string;
	readonly isCluster = true;
	readonly #app: App;
	readonly #cluster: Cluster;
	readonly #saved: SavedConnection | undefined;

	constructor(app: App, cluster: Cluster) {
		this.key = cluster.key;
		this.#app = app;
		this.#cluster = cluster;
		this.#saved = cluster.access.kind === 'connection' ? cluster.access.saved : undefined;
	}

	item(): TreeItem {
		return treeItem({
			id: this.key,
			label: this.#cluster.name,
			description: [...this.#stateInWords(), ...this.#notes()].join(', '),
			tooltip: this.#tooltip(),
			icon: healthIcon(this.#state, 'server'),
			contextValue: this.#contextValue(),
			children: 'closed',
		});
	}

	children(): TreeNode[] {
		const { key } = this;
		const state = this.#state;
		const link = this.#saved ? connectRows(key, state) : [];
		return [...link.map(note => ({ ...note, key })), ...memberNodes(key, state), ...checksRows(this.#app, state)];
	}

	async otherRows(): Promise<TreeNode[]> {
		return [...(await this.#openedKeys()), ...(this.#saved ? await listSnapshotRows(this.#app, this.key) : [])];
	}

	reasonToOpen(): object | undefined {
		return this.#saved ? this.#keys : this.#state.diagnosis?.collected;
	}

	get #state(): ClusterState {
		return this.#app.clusters.stateOf(this.key);
	}

	/** Only after the user has opened them. */
	get #keys(): LiveKeys | undefined {
		return this.#saved && this.#app.openKeys.of(this.#saved);
	}

	async #openedKeys(): Promise<TreeNode[]> {
		const keys = this.#keys;
		return keys
			? [(await import('../keys/key-nodes.ts')).keysNode(this.key, keys, this.#app.openKeys.rootsOf(keys))]
			: [];
	}

	#stateInWords(): string[] {
		const { run } = this.#state;
		if (!this.#saved && run && run.source.kind !== 'nodes' && run.source.kind !== 'statefulset') {
			const kind = run.source.kind === 'recording' ? t('recording') : t('imported');
			return [kind, foundInWords(run.report), asOf(run.report.takenAt)];
		}
		const words = healthInWords(this.#state, Date.now());
		return words.length > 0 ? words : [t('not connected')];
	}

	#notes(): string[] {
		const connection = this.#saved?.connection;
		return [
			...(sourceOf(this.#cluster).skipVerify ? [t('⚠ TLS not verified')] : []),
			...(connection && isUnlocked(connection) ? [t('unlocked')] : []),
			...(connection?.isProduction ? [t('production')] : []),
			...(this.#saved?.origin === 'workspace' ? [t('from workspace settings')] : []),
		];
	}

	#tooltip(): string {
		const connection = this.#saved?.connection;
		const lines = [
			`${this.#cluster.name}: ${[...this.#stateInWords(), ...this.#notes()].join(', ')}`,
			...healthLines(this.#state),
			...(connection ? [(connection.discoverySrv ?? connection.endpoints.join(', ')) || ''] : []),
			...(connection ? [t('Quorum connects from {0}.', dialsFrom())] : []),
			...(connection?.skipVerify
				? [t('⚠ TLS certificates are not verified: an attacker can impersonate the cluster.')]
				: []),
		];
		return lines.join('\n');
	}

	#contextValue(): ContextValue {
		if (!this.#saved) {
			return sourceOf(this.#cluster).kind === 'nodes' ? 'report.nodes.diagnosed' : 'report.diagnosed';
		}
		const { origin, connection } = this.#saved;
		const kind = origin === 'user' && isUnlocked(connection) ? ('user.unlocked' as const) : origin;
		return this.#state.diagnosis ? `connection.${kind}.diagnosed` : `connection.${kind}`;
	}
}
