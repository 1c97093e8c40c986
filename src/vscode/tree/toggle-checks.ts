import type { App } from '../app.ts';
import { findClusterTree } from './views.ts';

/** Shows or hides the row with the result of each check, below every diagnosed cluster. */
export async function toggleChecks(app: App): Promise<void> {
	await app.workspaceState.update('showsChecks', !app.workspaceState.get('showsChecks'));
	findClusterTree()?.updateClusters();
}
