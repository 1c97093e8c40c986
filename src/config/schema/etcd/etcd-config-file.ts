import { memoize } from '../../../base/memoize.ts';
import type { ConfigDocument } from '../../../model/facts.ts';
import { cleanPath } from '../../kubeadm/value.ts';
import type { Component } from '../settings.ts';
import { mountOf, mountsOf, readMount } from '../volumes.ts';

/**
 * The document that `--config-file` names. It is the source of a volume of Compose, or has that path in a copy of the
 * host's folders, or else that name in the same folder.
 */
export function findConfigFile(
	process: Pick<Component, 'root' | 'settings' | 'service'>,
	documents: readonly ConfigDocument[],
): ConfigDocument | undefined {
	const named = process.settings.findLast(({ flag }) => flag === 'config-file')?.text;
	if (!named) {
		return undefined;
	}
	const folder = toPath(process.root.document.folder || '.');
	const at = (path: string): ConfigDocument | undefined => byPath(documents).get(toPath(path));
	if (process.service) {
		const mount = mountOf(named, mountsOf(process));
		const { source, target } = mount ? readMount(mount) : {};
		return source?.startsWith('.') && target ? at(`${folder}/${source}${named.slice(target.length)}`) : undefined;
	}
	const parents = ['.', ...folder.split('/').map((_name, index, names) => names.slice(0, index + 1).join('/'))];
	const paths = [...parents.reverse().map(parent => `${parent}/${named}`), `${folder}/${named.split('/').at(-1)}`];
	return paths.map(at).find(Boolean);
}

const byPath = memoize(
	(documents: readonly ConfigDocument[]) => new Map(documents.map(each => [toPath(each.id), each])),
);

function toPath(path: string): string {
	return cleanPath(path.replaceAll('\\', '/'));
}
