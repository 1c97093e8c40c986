import { ThemeIcon } from 'vscode';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import type { ClusterState } from '../clusters/cluster.ts';
import { asOf } from '../ui/time.ts';
import { healthMark } from './cluster-words.ts';
import { markIcon } from './item.ts';
import { noteNode } from './note-node.ts';
import type { TreeNode } from './tree-node.ts';
import { ChecksNode } from './verdict-group-node.ts';

/** `plain` is the icon of a cluster of which nothing is known. */
export function healthIcon(state: ClusterState, plain: string): ThemeIcon {
	const mark = healthMark(state);
	return mark === 'busy' || mark === 'none' ? new ThemeIcon(mark === 'busy' ? 'loading~spin' : plain) : markIcon(mark);
}

export function healthLines(state: ClusterState): string[] {
	const { health, problem } = state;
	const seen = health.at === undefined ? [] : [health.steadySentence, ...(health.isLive ? [] : [asOf(health.at)])];
	return problem === undefined ? seen : [problem, ...seen];
}

/** Why the state is not live. Its action connects. */
export function connectRows(
	key: string,
	{ isConnected, isConnecting, isDiagnosing, problem, shown }: ClusterState,
): TreeNode[] {
	if (isConnecting) {
		// The last rows stay in their place.
		return shown ? [] : [noteNode(`${key}/link`, t('connecting…'), 'loading')];
	}
	if (problem !== undefined) {
		return [noteNode(`${key}/link`, problem, 'error', 'kubeNote.closed')];
	}
	// A diagnosis that has a first result connects when it ends.
	return isConnected || (isDiagnosing && shown)
		? []
		: [noteNode(`${key}/link`, t('Not connected'), 'closed', 'kubeNote.closed')];
}

/** The checks of a diagnosis, if the user has asked for them. Their menu also grants permissions that were missing. */
export function checksRows({ workspaceState }: App, { diagnosis, run }: ClusterState): TreeNode[] {
	return diagnosis && (workspaceState.get('showsChecks') || diagnosis.report.refused)
		? [new ChecksNode(run ?? diagnosis, diagnosis.report.takenAt)]
		: [];
}
