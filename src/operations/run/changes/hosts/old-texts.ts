import { folderOf } from '../../../../base/host-paths.ts';
import { runScript } from '../../../../host/node/ask-host.ts';
import { savedFilesFolder, type NodeWork } from '../../../changes/hosts/node-action.ts';
import type { MemberHost } from '../../guard/read-cluster.ts';
import { readRealFile } from '../node-file.ts';

/**
 * The configuration files that the way back would write, by the paths under which their programs read them. A file that it would
 * delete is empty. Certificates and keys stay on the host.
 */
export async function readOldTexts({ shell, state }: MemberHost, work: NodeWork): Promise<Map<string, string>> {
	const manifests = work.files.map(({ path }) => path).filter(path => folderOf(path) === state.manifestFolder);
	const paths = [...new Set([...state.files.map(({ path }) => path), ...manifests])];
	const targets = (await runScript(shell, 'for path; do readlink -f "$path" || echo; done', paths)).split('\n');
	const texts = new Map<string, string>();
	for (const [index, path] of paths.entries()) {
		const saved = work.files.find(file => file.path === targets[index] || file.path === path);
		if (saved?.before === 'missing') {
			texts.set(path, '');
		} else if (saved) {
			texts.set(path, (await readRealFile(shell, work.name, `${savedFilesFolder(work)}${saved.path}`)).text);
		}
	}
	return texts;
}
