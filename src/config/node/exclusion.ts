import { basename, relative, resolve, sep } from 'node:path';
import { isInside } from '../../base/node/read-file.ts';

/**
 * Whether a pattern matches a path or a folder that contains it. A pattern without a slash is a name at any depth. Any other is
 * a path from the working directory, or from `folder`: the specified one in which the path was found.
 */
export function isExcluded(patterns: readonly string[], path: string, folder?: string): boolean {
	return patterns.some(pattern => {
		const plain = pattern.replaceAll(sep, '/').replace(/(?<=[^/])\/+$/, '');
		if (!plain.includes('/')) {
			// The folders that lead to a path elsewhere are not meant.
			const base = folder ?? '.';
			const names = isInside(resolve(path), resolve(base)) ? from(base, path) : basename(path);
			return plain !== '' && matches(`**/${plain}`, names);
		}
		return ['.', folder ?? '.'].some(base => matches(from(base, resolve(base, plain)), from(base, path)));
	});
}

function from(base: string, path: string): string {
	return relative(base, path).replaceAll(sep, '/');
}

/** `*` and `?` match within one name, and `**` matches any number of folders. */
function matches(pattern: string, path: string): boolean {
	const parts = pattern.split('/').map(part => {
		const name = part.replace(/[$()+.[\\\]^{|}]/g, '\\$&').replaceAll('?', '[^/]');
		return part === '**' ? '(?:[^/]+/)*' : `${name.replace(/\*+/g, '[^/]*')}/`;
	});
	return new RegExp(`^${parts.join('')}`).test(`${path}/`);
}
