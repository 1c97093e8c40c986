import { Disposable, RelativePattern, Uri, workspace } from 'vscode';

/** Watches one local file, also outside the workspace, and also if it does not exist yet. */
export function watchFile(path: string, listener: () => void): Disposable {
	const uri = Uri.file(path);
	const name = uri.path.slice(uri.path.lastIndexOf('/') + 1);
	const watcher = workspace.createFileSystemWatcher(new RelativePattern(Uri.joinPath(uri, '..'), name));
	return Disposable.from(
		watcher,
		watcher.onDidChange(listener),
		watcher.onDidCreate(listener),
		watcher.onDidDelete(listener),
	);
}
