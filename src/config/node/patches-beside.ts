import { lstat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { parseFile, type SourceFile } from '../parse/index.ts';
import { readPatchDirectory } from '../patches/find-patches.ts';

/** The folders that `patches.directory` of these files names: below a file, or beside it with the same name. Links are not followed. */
export async function findPatchFolders(files: readonly SourceFile[]): Promise<string[]> {
	const named = files
		.filter(({ text }) => text.includes('kubeadm.k8s.io') && text.includes('directory'))
		.flatMap(file =>
			parseFile(file)
				.configs.flatMap(document => readPatchDirectory(document) ?? [])
				.flatMap(directory => [directory, basename(directory)].filter(each => !/^$|^\/|\.\./.test(each)))
				.map(directory => join(dirname(file.path), directory)),
		);
	const found = await Promise.allSettled(named.map(folder => lstat(folder)));
	return named.filter((_folder, index) => found[index]?.status === 'fulfilled' && found[index].value.isDirectory());
}
