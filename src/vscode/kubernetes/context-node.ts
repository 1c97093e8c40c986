import { ThemeColor, ThemeIcon, type TreeItem } from 'vscode';
import { shortNameOf, type ContextEntry } from '../../kubernetes/client/kubeconfig/contexts.ts';
import type { ClusterState } from '../../app/browse/not-connected.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { ActionNode } from '../tree/action-node.ts';
import { healthInWords } from '../tree/cluster-words.ts';
import { treeItem } from '../tree/item.ts';
import { noteNode } from '../tree/note-node.ts';
import {
	checksRow,
	connectRows,
	healthIcon,
	healthLines,
	memberRows,
	nodeRows,
	retryRows,
	summaryOf,
} from '../tree/state-rows.ts';
import type { ClusterRow, TreeNode } from '../tree/tree-node.ts';
import { SectionNode, sections } from './section-node.ts';

/** One context, with its etcd members and the categories of its objects. Holds no client. */
export class ContextNode implements ClusterRow {
	readonly key: string;
	readonly entry: ContextEntry;
	readonly #app: App;
	/** Whether several contexts have this short name. */
	readonly #isAmbiguous: boolean;

	constructor(app: App, entry: ContextEntry, isAmbiguous: boolean) {
		this.key = entry.key;
		this.#app = app;
		this.entry = entry;
		this.#isAmbiguous = isAmbiguous;
	}

	item(): TreeItem {
		const { context, server, file, isCurrent, workload, files, notes = [] } = this.entry;
		const state = this.#app.clusters.stateOf(this.key);
		const link = this.#link();
		const label = shortNameOf(context.name);
		const words = [
			...('reason' in link && !state.health.isLive ? [] : healthInWords(state, Date.now())),
			link.kind === 'connecting' && state.isConnecting ? '' : contextStateInWords(link),
			...(this.#app.kubernetes.isFavorite(this.key) ? [t('favorite')] : []),
			...(notes.length > 0 && files.length > 1 ? [t('kubeconfig conflict')] : []),
			...(isCurrent ? [t('current')] : []),
			...(this.#isAmbiguous ? [label === context.name ? file : context.name] : []),
		];
		const lines = [context.name, ...('reason' in link ? [link.reason] : []), ...healthLines(state), server, file];
		const isOpen = state.isConnected || link.kind === 'connected';
		return treeItem({
			id: this.key,
			label,
			description: words.filter(word => word !== '').join(', '),
			tooltip: [...new Set([...lines, ...notes])].join('\n'),
			icon: failureIcon(link) ?? healthIcon(state, 'server-environment'),
			contextValue: `kubeContext.${isOpen ? 'connected' : 'closed'}${workload ? '.workload' : ''}${state.diagnosis ? '.diagnosed' : ''}`,
			children: 'closed',
		});
	}

	children(): TreeNode[] {
		const { key } = this;
		const state = this.#app.clusters.stateOf(key);
		const link = this.#link();
		const cluster = link.kind === 'connected' ? this.#app.kubernetes.known(key) : undefined;
		const members = memberRows(key, state);
		// The section of etcd pods says why there are no members.
		const shown = [...sections, 'etcdSets' as const].filter(
			section => section !== 'etcd' || (members.length === 0 && !state.isConnecting),
		);
		return [
			...this.#linkRows(link),
			...nodeRows(this.#app, key),
			...members,
			...(cluster ? shown.map(section => new SectionNode(this.#app, cluster, this.entry.context.name, section)) : []),
			checksRow(key, state, t('Diagnose Cluster'), 'quorum.diagnoseCluster'),
		];
	}

	summary(): string {
		return summaryOf(this.key, this.item(), this.#app.clusters.stateOf(this.key));
	}

	#linkRows(link: ClusterState): TreeNode[] {
		const { key } = this;
		if (link.kind === 'connecting') {
			// Signing in can wait for the user.
			return [
				noteNode(`${key}/connecting`, t('connecting…'), 'loading'),
				new ActionNode(`${key}/cancel`, t('Cancel'), 'close', 'quorum.disconnectCluster', [key]),
			];
		}
		return 'reason' in link ? retryRows(key, link.reason) : connectRows(key, this.#app.clusters.stateOf(key));
	}

	/** The state of the connection to the API server. */
	#link(): ClusterState {
		return this.#app.kubernetes.known(this.key)?.state ?? { kind: 'closed' };
	}
}

/** State for display and screen readers. */
export function contextStateInWords(state: ClusterState): string {
	switch (state.kind) {
		case 'closed':
			return '';
		case 'connecting':
			return t('connecting…');
		case 'needs-sign-in':
			return t('sign-in required');
		case 'denied':
			return t('denied');
		case 'unreachable':
			return t('unreachable');
		case 'connected':
			return state.version;
	}
}

function failureIcon(state: ClusterState): ThemeIcon | undefined {
	switch (state.kind) {
		case 'needs-sign-in':
			return new ThemeIcon('key', new ThemeColor('list.warningForeground'));
		case 'denied':
			return new ThemeIcon('lock', new ThemeColor('list.warningForeground'));
		case 'unreachable':
			return new ThemeIcon('debug-disconnect', new ThemeColor('list.errorForeground'));
		default:
			return undefined;
	}
}
