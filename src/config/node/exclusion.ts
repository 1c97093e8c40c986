import { basename, relative, resolve, sep } from 'node:path';
import { createContext, runInContext, type Context } from 'node:vm';
import picomatch from 'picomatch';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { isInside } from '../../base/node/read-file.ts';

type Matcher = (path: string) => boolean;

/**
 * Tells whether a pattern matches a path or a folder that contains it. A pattern without a slash is a name at any depth. Any other is
 * a path from the working directory, or from `folder`: the specified one in which the path was found.
 */
export function exclusionOf(patterns: readonly string[], folder = '.'): Matcher {
	const matchers = patterns.map((pattern): Matcher => {
		const matches = withTimeLimit(pattern, () => matcherOf(pattern, folder));
		return path => withTimeLimit(pattern, () => matches(path));
	});
	return path => matchers.some(matches => matches(path));
}

let context: Context | undefined;

/** Many wildcards can take hours to fail, and a workspace brings its own patterns. The limit costs a thread, so simple ones have none. */
function withTimeLimit<T>(pattern: string, work: () => T): T {
	if (pattern.length < 1000 && pattern.split(/\*+|,/).length <= 3) {
		return work();
	}
	try {
		// The script returns the result of `work`.
		return runInContext('work()', Object.assign((context ??= createContext()), { work }), { timeout: 2000 }) as T;
	} catch {
		throw new ExpectedError(t('The pattern {0} is too long or has too many wildcards.', pattern.slice(0, 200)));
	}
}

function matcherOf(pattern: string, folder: string): Matcher {
	const plain = pattern.replaceAll(sep, '/').replace(/(?<=[^/])\/+$/, '');
	if (plain === '') {
		return () => false;
	}
	if (!plain.includes('/')) {
		const matches = globOf(`**/${plain}`);
		// The folders that lead to a path elsewhere are not meant.
		return path => matches(isInside(resolve(path), resolve(folder)) ? from(folder, path) : basename(path));
	}
	const globs = [...new Set(['.', folder])].map(base => ({ base, matches: globOf(from(base, resolve(base, plain))) }));
	return path => globs.some(({ base, matches }) => matches(from(base, path)));
}

function from(base: string, path: string): string {
	return relative(base, path).replaceAll(sep, '/');
}

/** Also matches all below a match. */
function globOf(pattern: string): Matcher {
	// These characters occur in names. In a group, picomatch needs a folder for `**/`, and VS Code does not.
	const glob = pattern.replace(/[\\()|+"]/g, '\\$&').replace(/(?<=[{,])\*\*\//g, '{**/,}') || '**';
	const matches = picomatch([glob, `${glob}/**`], { dot: true, nonegate: true, posix: true, windows: false });
	// No wildcard matches "..".
	return path => matches(glob.startsWith('**') ? path.replace(/^(?:\.\.\/)+/, '') : path);
}
