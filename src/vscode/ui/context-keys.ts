import { commands } from 'vscode';

export type ContextKey =
	| 'quorum.connectionCount'
	| 'quorum.contextCount'
	| 'quorum.hasInterruptedPlan'
	| 'quorum.hasDataDirectory'
	| 'quorum.runState'
	| 'quorum.isOwnNodeFile'
	| 'quorum.canRollOut'
	| 'quorum.hasClusterConfiguration'
	| 'quorum.isFiltered';

export function setContext(key: ContextKey, value: string | number | boolean): void {
	void commands.executeCommand('setContext', key, value);
}
