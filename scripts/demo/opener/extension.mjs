import { commands } from 'vscode';

/**
 * Runs the commands that a user would. This is an extension of its own, which only the demo installs, so that Quorum has no
 * setting or file by which a workspace could make it connect at start.
 */
export async function activate({ workspaceState }) {
	// After a reload, Quorum restores the page by itself.
	if (workspaceState.get('isOpened')) return;
	await commands.executeCommand('quorum.clusters.focus');
	await commands.executeCommand('quorum.diagnoseEtcd', 'demo');
	await workspaceState.update('isOpened', true);
}
