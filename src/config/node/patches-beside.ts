import { lstat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import type { SourceFile } from '../parse/source.ts';

/** The folders beside these files that have the name of their `patches.directory`. Links are not followed. */
export async function findPatchFolders(files: readonly SourceFile[]): Promise<string[]> {
	const named = files.flatMap(({ path, text }) => {
		const directory = /\bpatches:[\s{]{1,80}directory: *["']?([\w./-]*\w)/.exec(text)?.[1];
		return directory !== undefined && text.includes('kubeadm.k8s.io') ? join(dirname(path), basename(directory)) : [];
	});
	const found = await Promise.allSettled(named.map(folder => lstat(folder)));
	return named.filter((_folder, index) => found[index]?.status === 'fulfilled' && found[index].value.isDirectory());
}
