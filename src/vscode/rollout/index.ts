import { workspace, type Disposable, type TextDocument } from 'vscode';
import type { App } from '../app.ts';

/** Loads the features for kubeadm files with the first YAML document. */
export function registerRollout(app: App): Disposable {
	const look = ({ languageId }: TextDocument): void => {
		if (languageId === 'yaml') {
			import('./follow-kubeadm-files.ts').then(each => each.followKubeadmFiles(app)).catch(error => app.log.bug(error));
		}
	};
	workspace.textDocuments.forEach(look);
	return workspace.onDidOpenTextDocument(look);
}
