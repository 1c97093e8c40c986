import { commands } from 'vscode';
import type { App } from '../../app.ts';
import { isOwnNodeFile } from '../../nodes/edit/own-node-files.ts';
import type { ManifestKnowledge } from './restart-question.ts';

/** Connects to nothing, and loads its code on first use. */
export function manifestKnowledgeOf(app: App): ManifestKnowledge {
	return {
		async isWatched(uri) {
			const { findWatchedFiles } = await import('../../../host/node/watched-manifests.ts');
			return (await findWatchedFiles()).has(uri.fsPath);
		},
		describeQuorum: async (uri, file) => (await import('./quorum-of-file.ts')).describeQuorumOfFile(app, uri, file),
		canPlan: uri => isOwnNodeFile(app, uri),
		async editWithPlan(document, changed) {
			await commands.executeCommand('quorum.editNodeFile', document.uri, { text: changed });
		},
	};
}
