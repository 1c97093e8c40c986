import { isAbsolute } from 'node:path';
import { RelativePattern, Uri, workspace, type CancellationToken, type GlobPattern } from 'vscode';
import type { SavedConnection } from '../connection/saved-connection.ts';

/** A file with its text in the editor. */
export interface WorkspaceFile {
	/** Relative to the workspace if possible. */
	readonly path: string;
	readonly uri: string;
	readonly text: string;
	/** Whether the user has said that it belongs to the cluster, also by naming its path. */
	readonly isOwn?: boolean | undefined;
}

/** Maximum number of files in a search; the report mentions omitted ones. */
export const maxFiles = 2000;
const maxBytes = 1024 * 1024;
const anywhere = '**/*.{yaml,yml,conf,env,service,ini}';
const inFolder = '**/*.{yaml,yml,json,conf,env,service,ini}';
const excluded = '**/{node_modules,.git}/**';

/** The files that may describe a cluster: those in the connection, else matching files of the workspace. */
export async function findManifestFiles(saved: SavedConnection, token?: CancellationToken): Promise<WorkspaceFile[]> {
	const paths = saved.connection.paths ?? [];
	return paths.length > 0 ? readTexts(await urisOf(saved, token), true) : findWorkspaceManifests(token);
}

export async function findWorkspaceManifests(token?: CancellationToken): Promise<WorkspaceFile[]> {
	return readTexts(await find(anywhere, token));
}

/** The current texts in the editors, including unsaved changes; omits missing and large files. */
export async function readTexts(uris: readonly Uri[], isNamed = false): Promise<WorkspaceFile[]> {
	const { textIfReadable } = await import('../read-uri.ts');
	const open = new Map(workspace.textDocuments.map(document => [document.uri.toString(), document]));
	const read = async (uri: Uri): Promise<WorkspaceFile[]> => {
		const text = open.get(uri.toString())?.getText() ?? (await textIfReadable(uri, { maxBytes, isNamed }));
		const isOwn = isNamed || undefined;
		return text === undefined ? [] : [{ path: workspace.asRelativePath(uri), uri: uri.toString(), text, isOwn }];
	};
	const files = (await Promise.all(uris.map(read))).flat();
	// Sorted, so that the result does not depend on the order of the search.
	return files.sort((a, b) => (a.path < b.path ? -1 : 1));
}

/** Whether the connection names the file or one of its parent folders. */
export function isNamedBy(saved: SavedConnection, uri: Uri): boolean {
	return namedIn(saved).some(({ path }) => `${uri.path}/`.startsWith(path.endsWith('/') ? path : `${path}/`));
}

function namedIn({ connection: { paths = [] }, folder }: SavedConnection): Uri[] {
	const bases = folder ? [Uri.parse(folder)] : (workspace.workspaceFolders ?? []).map(({ uri }) => uri);
	return bases.flatMap(base =>
		paths.map(path => (isAbsolute(path) && base.scheme === 'file' ? Uri.file(path) : Uri.joinPath(base, path))),
	);
}

async function urisOf(saved: SavedConnection, token?: CancellationToken): Promise<Uri[]> {
	const found = namedIn(saved).map(async uri =>
		(await isFolder(uri)) ? find(new RelativePattern(uri, inFolder), token) : [uri],
	);
	return [...new Map((await Promise.all(found)).flat().map(uri => [uri.toString(), uri])).values()].slice(0, maxFiles);
}

async function find(pattern: GlobPattern, token?: CancellationToken): Promise<Uri[]> {
	return workspace.findFiles(pattern, excluded, maxFiles, token);
}

async function isFolder(uri: Uri): Promise<boolean> {
	try {
		return ((await workspace.fs.stat(uri)).type & 2) !== 0;
	} catch {
		// Does not exist under this base; a later read omits it.
		return false;
	}
}
