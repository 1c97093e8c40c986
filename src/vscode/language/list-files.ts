import { FileType, Uri, workspace } from 'vscode';
import { foldersToSkip } from '../../config/analysis/considered.ts';
import type { YieldToEventLoop } from './event-loop.ts';

/** Maximum number of folders to search, the nearest first. */
const maxFolders = 2000;
export const maxFiles = 2000;

/** Searches the file's folder first, then each parent folder and its subfolders. */
export async function filesFrom(
	folder: Uri,
	top: Uri | undefined,
	isWanted: (path: string) => boolean,
	yieldToEventLoop?: YieldToEventLoop,
): Promise<{ files: Uri[]; isWhole: boolean }> {
	const files: Uri[] = [];
	const queue = top ? foldersUpTo(folder, top) : [folder];
	const seen = new Set(queue.map(uri => uri.toString()));
	let looked = 0;
	for (const at of queue) {
		if (looked++ === maxFolders || files.length >= maxFiles) {
			return { files: files.slice(0, maxFiles), isWhole: false };
		}
		await yieldToEventLoop?.();
		for (const [name, type] of await entriesOf(at)) {
			const uri = Uri.joinPath(at, name);
			if (type === FileType.File && isWanted(uri.path)) {
				files.push(uri);
			} else if (type === FileType.Directory && top && !foldersToSkip.has(name) && !seen.has(uri.toString())) {
				seen.add(uri.toString());
				queue.push(uri);
			}
		}
	}
	return { files, isWhole: true };
}

export function foldersUpTo(folder: Uri, top: Uri): Uri[] {
	const folders = [folder];
	for (let at = folder; at.path.length > top.path.length;) {
		at = Uri.joinPath(at, '..');
		folders.push(at);
	}
	return folders;
}

async function entriesOf(folder: Uri): Promise<readonly [string, FileType][]> {
	try {
		return await workspace.fs.readDirectory(folder);
	} catch {
		// Deleted or not accessible.
		return [];
	}
}
