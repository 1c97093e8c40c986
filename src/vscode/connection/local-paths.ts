import { homedir } from 'node:os';
import { isAbsolute, join } from 'node:path';
import { Uri, workspace } from 'vscode';
import type { Connection } from '../../etcd/connection/connection.ts';
import type { SavedConnection } from './saved-connection.ts';

/** A typed path as the command line can use it, too: `~/` is the user's home, and a relative path is in the workspace. */
export function absolutePath(typed: string): string {
	const path = typed.replace(/^(["'])(.*)\1$/, '$2');
	if (path === '' || isAbsolute(path)) {
		return path;
	}
	const folder = workspace.workspaceFolders?.find(({ uri }) => uri.scheme === 'file')?.uri.fsPath;
	return path.startsWith('~/') ? join(homedir(), path.slice(2)) : join(folder ?? homedir(), path);
}

/** Resolves certificate paths: `~/` is the user's home, other relative paths are relative to the folder. */
export function resolvePaths({ connection, folder }: SavedConnection): Connection {
	const base = folder === undefined ? undefined : Uri.parse(folder);
	const resolve = (path: string): string => {
		if (path.startsWith('~/')) {
			return join(homedir(), path.slice(2));
		}
		return isAbsolute(path) || base?.scheme !== 'file' ? path : join(base.fsPath, path);
	};
	const { caFile, certFile, keyFile } = connection;
	return {
		...connection,
		// Enabled by default.
		discover: connection.discover ?? true,
		...(caFile !== undefined && { caFile: resolve(caFile) }),
		...(certFile !== undefined && { certFile: resolve(certFile) }),
		...(keyFile !== undefined && { keyFile: resolve(keyFile) }),
	};
}
