import { isPlaceholder } from '../../base/placeholder.ts';
import { booleanOf, fieldAt, scalarOf, sitesAt, type Site } from '../analysis/config-tree.ts';
import type { Component } from './settings.ts';

/** A volume mount of a container, or a volume of a service in a Compose file. */
export interface Mount {
	/** In the container, without a slash at the end. Undefined for a placeholder, and empty if it is missing. */
	readonly target: string | undefined;
	/** Only in Compose: the name of the volume, or the path on the host. */
	readonly source?: string | undefined;
	/** What makes it read-only. */
	readonly readOnly: Site | undefined;
}

export function mountsOf({ container, service }: Pick<Component, 'container' | 'service'>): Site[] {
	return container ? sitesAt(container, ['volumeMounts', '*']) : service ? sitesAt(service, ['volumes', '*']) : [];
}

export function readMount(mount: Site): Mount {
	const { node, document } = mount;
	if (node.kind === 'scalar' && document.kind === 'compose') {
		// SOURCE:TARGET:OPTIONS. The default of a variable and a drive of Windows have colons, too.
		const parts = node.text.replace(/\$\{[^{}]*\}|^[A-Za-z]:(?=\\)/g, '$$X').split(':');
		const [source, target = '', options = ''] = parts.length === 1 ? [undefined, ...parts] : parts;
		const readOnly = options.split(',').includes('ro') ? mount : undefined;
		return { source, target: isPlaceholder(target) ? undefined : withoutEndSlash(target), readOnly };
	}
	const at = fieldAt(mount, 'mountPath') ?? fieldAt(mount, 'target');
	const path = at ? scalarOf(at)?.text : '';
	const flag = fieldAt(mount, 'readOnly') ?? fieldAt(mount, 'read_only');
	return {
		source: scalarOf(fieldAt(mount, 'source'))?.text,
		target: path && withoutEndSlash(path),
		readOnly: booleanOf(flag) ? flag : undefined,
	};
}

function withoutEndSlash(path: string): string {
	return path.replace(/(?<=[^/])\/+$/, '');
}

/** The volume mount that contains a path of the container. Of nested mounts, it is the innermost. */
export function mountOf(path: string, mounts: readonly Site[]): Site | undefined {
	const lengthOf = (mount: Site): number => readMount(mount).target?.length ?? 0;
	return mounts
		.toSorted((a, b) => lengthOf(b) - lengthOf(a))
		.find(mount => {
			const { target } = readMount(mount);
			// A placeholder can be any folder.
			return target === undefined || (target !== '' && `${path}/`.startsWith(target === '/' ? target : `${target}/`));
		});
}
