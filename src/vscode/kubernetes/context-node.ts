import { ThemeColor, ThemeIcon, type TreeItem } from 'vscode';
import { shortNameOf, type ContextEntry } from '../../kubernetes/client/kubeconfig/contexts.ts';
import type { ClusterState } from '../../app/browse/not-connected.ts';
import { readSeen } from '../../app/browse/seen.ts';
import { t } from '../../base/localize.ts';
import { isManagedCluster } from '../../procedures/find-place.ts';
import type { App } from '../app.ts';
import { listMemberRows, makeEtcdSection } from '../members/member-look.ts';
import { canCheckNodes } from '../nodes/unresponsive.ts';
import { takesRollouts } from '../rollout/takes-rollouts.ts';
import { areObjectsCurrent, healthInWords } from '../tree/cluster-words.ts';
import type { ContextValue } from '../tree/context-values.ts';
import { treeItem } from '../tree/item.ts';
import { memberNodes } from '../tree/member-node.ts';
import { noteNode } from '../tree/note-node.ts';
import { listSnapshotRows } from '../tree/snapshots-node.ts';
import { checksRows, connectRows, healthIcon, healthLines } from '../tree/state-rows.ts';
import type { ClusterRow, TreeNode } from '../tree/tree-node.ts';
import { findAccessAction } from './etcd-access-part.ts';
import { EtcdMemory } from './etcd-memory.ts';
import type { Sections } from './sections.ts';

/** One context, with the sections of its state. Holds no client. */
export class ContextNode implements ClusterRow {
	readonly key: string;
	readonly isCluster = true;
	readonly entry: ContextEntry;
	readonly sections: Sections;
	readonly #app: App;
	/** Whether several contexts have this short name. */
	readonly #isAmbiguous: boolean;

	constructor(app: App, entry: ContextEntry, sections: Sections, isAmbiguous: boolean) {
		this.key = entry.key;
		this.#app = app;
		this.entry = entry;
		this.sections = sections;
		this.#isAmbiguous = isAmbiguous;
	}

	item(): TreeItem {
		const { context, server, file, isCurrent, files, notes = [] } = this.entry;
		const state = this.#app.clusters.stateOf(this.key);
		const link = this.#link();
		const label = shortNameOf(context.name);
		const words = [
			...('reason' in link && (!state.health.isLive || ('isStopped' in link && link.isStopped))
				? []
				: healthInWords(state, Date.now())),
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
			contextValue: this.#contextValue(isOpen),
			children: 'closed',
		});
	}

	children(): TreeNode[] {
		const { key, entry } = this;
		const { clusters, kubernetes, log } = this.#app;
		const state = clusters.stateOf(key);
		const members = listMemberRows(state);
		const sections = this.sections.list({
			seen: readSeen(state.shown?.collected ?? { facts: {}, gaps: {} }, state.shown?.report),
			place: { cluster: key, isCurrent: areObjectsCurrent(state), run: state.shown, log },
			cluster: kubernetes.known(key),
			etcd: makeEtcdSection(state, members),
			members: memberNodes(key, state, members),
			ownNamespace: entry.context.namespace,
			row: this,
		});
		return [...this.#linkRows().map(note => ({ ...note, key, entry })), ...sections, ...checksRows(this.#app, state)];
	}

	otherRows(): Promise<TreeNode[]> {
		return listSnapshotRows(this.#app, this.key);
	}

	#contextValue(isOpen: boolean): ContextValue {
		const { key, entry } = this;
		const { globalState, clusters } = this.#app;
		const { facts, diagnosis } = clusters.stateOf(key);
		const origin = entry.workload ? '.workload' : takesRollouts(facts) === false ? '.noRollout' : '';
		const place = isManagedCluster(facts) ? '.noSsh.managed' : canCheckNodes(this.#app, key) ? '' : '.noSsh';
		const isAllowed = new EtcdMemory(globalState, entry).allowed && !findAccessAction(globalState, entry, facts);
		return `kubeContext.${isOpen ? 'connected' : 'closed'}${origin}${place}${isAllowed ? '.allowed' : ''}${diagnosis ? '.diagnosed' : ''}`;
	}

	#linkRows(): TreeNode[] {
		const [id, link] = [`${this.key}/link`, this.#link()];
		if (link.kind === 'connecting') {
			// Signing in can wait for the user, who can cancel it.
			return [noteNode(id, t('connecting…'), 'loading', 'kubeNote.connecting')];
		}
		const icon = link.kind === 'unreachable' && link.isStopped ? 'closed' : 'error';
		const hasNodes = link.kind === 'unreachable' && !link.lacksSsh;
		return 'reason' in link
			? [noteNode(id, link.reason, icon, hasNodes ? 'kubeNote.unreachable' : 'kubeNote.closed')]
			: connectRows(this.key, this.#app.clusters.stateOf(this.key));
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
			return state.isStopped ? t('not running') : t('unreachable');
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
			return state.isStopped
				? new ThemeIcon('debug-stop')
				: new ThemeIcon('debug-disconnect', new ThemeColor('list.errorForeground'));
		default:
			return undefined;
	}
}
