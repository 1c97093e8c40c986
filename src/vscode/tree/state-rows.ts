import { ThemeColor, ThemeIcon, type TreeItem } from 'vscode';
import { findingsOf } from '../../engine/report.ts';
import { t } from '../../base/localize.ts';
import type { ClusterState } from '../clusters/cluster.ts';
import { membersOf } from '../members/member-pods.ts';
import { asOf } from '../ui/time.ts';
import { ActionNode } from './action-node.ts';
import { healthMark } from './cluster-words.ts';
import { severityIcon } from './item.ts';
import { MemberNode } from './member-node.ts';
import { noteNode } from './note-node.ts';
import type { TreeNode } from './tree-node.ts';
import { ChecksNode } from './verdict-group-node.ts';
import type { App } from '../app.ts';
import { offersNodes } from '../nodes/unresponsive.ts';

/** `plain` is the icon of a cluster of which nothing is known. */
export function healthIcon(state: ClusterState, plain: string): ThemeIcon {
	const mark = healthMark(state);
	switch (mark) {
		case 'busy':
			return new ThemeIcon('loading~spin');
		case 'healthy':
			return severityIcon(undefined);
		case 'error':
		case 'warning':
			return severityIcon(mark);
		case 'unknown':
			return new ThemeIcon('question', new ThemeColor('list.warningForeground'));
		case 'old':
			return new ThemeIcon('history');
		case 'none':
			return new ThemeIcon(plain);
	}
}

export function healthLines({ health, problem }: ClusterState): string[] {
	const seen = health.at === undefined ? [] : [health.sentence, ...(health.isLive ? [] : [asOf(health.at)])];
	return problem === undefined ? seen : [problem, ...seen];
}

/** Why the state is not live, with the action that changes it. */
export function connectRows(key: string, state: ClusterState): TreeNode[] {
	const { isConnected, isConnecting, problem } = state;
	if (isConnecting) {
		// The last members stay in their place.
		return membersOf(state).length > 0 ? [] : [noteNode(`${key}/connecting`, t('connecting…'), 'loading')];
	}
	if (problem !== undefined) {
		return retryRows(key, problem);
	}
	return isConnected ? [] : [new ActionNode(`${key}/connect`, t('Connect'), 'plug', 'quorum.connectCluster', [key])];
}

export function retryRows(key: string, reason: string): TreeNode[] {
	return [
		noteNode(`${key}/why`, reason, 'error'),
		new ActionNode(`${key}/retry`, t('Try Again'), 'refresh', 'quorum.connectCluster', [key]),
	];
}

export function nodeRows(app: App, key: string): TreeNode[] {
	return offersNodes(app, key)
		? [new ActionNode(`${key}/nodes`, t('Check the Nodes…'), 'vm', 'quorum.checkNodes', [key])]
		: [];
}

export function memberRows(key: string, state: ClusterState): TreeNode[] {
	return membersOf(state).map(member => new MemberNode(key, state, member));
}

/** The checks of the last diagnosis, or the action that starts the first one. */
export function checksRow(key: string, { diagnosis, run }: ClusterState, label: string, command: string): TreeNode {
	return diagnosis
		? new ChecksNode(run ?? diagnosis)
		: new ActionNode(`${key}/diagnose`, label, 'play', command, [key]);
}

/** Changes whenever the row of a cluster or the rows of its state look different. */
export function summaryOf(key: string, item: TreeItem, state: ClusterState): string {
	const items = [item, ...[...connectRows(key, state), ...memberRows(key, state)].map(row => row.item())];
	const findings = state.run ? findingsOf(state.run.report).map(({ message }) => message) : [];
	return JSON.stringify([items, findings, state.diagnosis?.report.takenAt]);
}
