import { ThemeColor, ThemeIcon, type TreeItem } from 'vscode';
import { shortNameOf, type ContextEntry } from '../../kubernetes/client/contexts.ts';
import type { ClusterState, ShownCluster } from '../../app/browse/live-cluster.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { ActionNode } from '../tree/action-node.ts';
import { treeItem } from '../tree/item.ts';
import type { TreeNode } from '../tree/tree-node.ts';
import { ChecksNode } from '../tree/verdict-group-node.ts';
import { foundInWords } from '../words-of.ts';
import { noteNode, SectionNode, type Section } from './section-node.ts';

const sections: readonly Section[] = ['controlPlane', 'etcd', 'nodes', 'workloads', 'events', 'clusterApi'];

/** One context. Gets its state from the hub each time and holds no client. */
export class ContextNode implements TreeNode {
	readonly entry: ContextEntry;
	readonly #app: App;
	/** Whether several contexts have this short name. */
	readonly #isAmbiguous: boolean;

	constructor(app: App, entry: ContextEntry, isAmbiguous: boolean) {
		this.#app = app;
		this.entry = entry;
		this.#isAmbiguous = isAmbiguous;
	}

	item(): TreeItem {
		const { context, server, file, isCurrent } = this.entry;
		const state = this.#state();
		const label = shortNameOf(context.name);
		const words = [
			...(this.#app.kubernetes.isFavorite(this.entry.key) ? [t('favorite')] : []),
			...(isCurrent ? [t('current')] : []),
			contextStateInWords(state),
			...(this.#isAmbiguous ? [label === context.name ? file : context.name] : []),
			...findingsInWords(this.#app, this.entry.key),
		];
		return treeItem({
			id: this.entry.key,
			label,
			description: words.filter(word => word !== '').join(', '),
			tooltip: [
				`${context.name}: ${contextStateInWords(state)}`,
				...('reason' in state ? [state.reason] : []),
				server,
				file,
			].join('\n'),
			icon: iconOf(state),
			contextValue: `kubeContext.${state.kind === 'connected' ? 'connected' : 'closed'}${this.entry.workload ? '.workload' : ''}`,
			children: 'closed',
		});
	}

	children(): TreeNode[] {
		const state = this.#state();
		const { key } = this.entry;
		const retry = new ActionNode(`${key}/retry`, t('Try Again'), 'refresh', 'quorum.connectCluster', [key]);
		switch (state.kind) {
			case 'closed':
				return [new ActionNode(`${key}/connect`, t('Connect'), 'plug', 'quorum.connectCluster', [key])];
			case 'connecting':
				return [
					noteNode(`${key}/connecting`, t('connecting…'), 'loading'),
					new ActionNode(`${key}/cancel`, t('Cancel'), 'close', 'quorum.disconnectCluster', [key]),
				];
			case 'connected':
				return sectionsOf(this.#app, this.#app.kubernetes.known(key), this.entry.context.name);
			default:
				return [noteNode(`${key}/why`, state.reason, 'error'), retry];
		}
	}

	#state(): ClusterState {
		return this.#app.kubernetes.known(this.entry.key)?.state ?? { kind: 'closed' };
	}
}

/** The categories of a readable cluster, and the result of its diagnosis. */
export function sectionsOf(app: App, cluster: ShownCluster | undefined, name: string): TreeNode[] {
	if (cluster === undefined) {
		return [];
	}
	const { key } = cluster;
	const run = app.session.latest(key);
	return [
		...sections.map(section => new SectionNode(app, cluster, name, section)),
		...(run
			? [new ChecksNode(run)]
			: [new ActionNode(`${key}/diagnose`, t('Diagnose Cluster'), 'play', 'quorum.diagnoseCluster', [key])]),
	];
}

export function findingsInWords({ session }: App, key: string): string[] {
	const run = session.latest(key);
	return session.isRunning(key) ? [t('diagnosing…')] : run ? [foundInWords(run.report)] : [];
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

function iconOf(state: ClusterState): ThemeIcon {
	switch (state.kind) {
		case 'closed':
			return new ThemeIcon('server-environment');
		case 'connecting':
			return new ThemeIcon('loading~spin');
		case 'needs-sign-in':
			return new ThemeIcon('key', new ThemeColor('list.warningForeground'));
		case 'denied':
			return new ThemeIcon('lock', new ThemeColor('list.warningForeground'));
		case 'unreachable':
			return new ThemeIcon('debug-disconnect', new ThemeColor('list.errorForeground'));
		case 'connected':
			return new ThemeIcon('vm-active', new ThemeColor('testing.iconPassed'));
	}
}
