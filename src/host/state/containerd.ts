import { ExpectedError } from '../../base/errors.ts';
import { rootOf, type Site } from '../../config/analysis/config-tree.ts';
import { textConfig } from '../../config/parse/document.ts';
import { parseToml } from '../../config/parse/toml.ts';
import { followImports, patternParts } from '../../config/schema/runtime/containerd-imports.ts';
import { rootFolderOf, sandboxImageOf } from '../../config/schema/runtime/containerd-merge.ts';
import type { HostFacts } from '../host-facts.ts';
import { linesOf } from './answers.ts';
import type { NodeFiles } from './node-files.ts';

/** Lists the files that match a pattern, and adds their content, so that a level of imports takes one round. */
export const globCase = String.raw`
glob)
	d=$(printf %s "$p" | sed 's,[^/]*[*?].*,,')
	if hidden "$d" || { [ -d "$d" ] && ! { [ -r "$d" ] && [ -x "$d" ]; }; }; then denied "$d"; exit 0; fi
	out=$(IFS=; for f in $p; do [ ! -f "$f" ] || printf '%s\n' "$f"; done)
	[ "$(printf '%s\n' "$out" | wc -l)" -le 100 ] || exit 0
	say "$q" "$out"
	printf '%s\n' "$out" | while IFS= read -r f; do [ -z "$f" ] || file config "$f"; done ;;`;

export interface ContainerdSettings {
	readonly sandboxImage?: string | undefined;
	readonly root?: string | undefined;
}

/** The settings in effect, from the main file and its imports. A file that cannot be read could set the sandbox image. */
export function readContainerd(facts: HostFacts, kept: NodeFiles, main: string): ContainerdSettings {
	const { files, isComplete } = followImports(main, {
		read(path) {
			const text = kept.keep(path, 'runtime-config', facts.get('config', path) ?? facts.ask('config', path));
			return text === undefined ? undefined : parse(path, text);
		},
		list(pattern) {
			const answers = shellPatterns(pattern).map(each => facts.ask('glob', each));
			return answers.includes(undefined) ? undefined : [...new Set(answers.flatMap(answer => linesOf(answer)))];
		},
	});
	return { sandboxImage: isComplete ? sandboxImageOf(files) : undefined, root: rootFolderOf(files) };
}

/** They match at least the same files. In the shell, a class has another syntax, and a wildcard skips a leading dot. */
function shellPatterns(pattern: string): string[] {
	const wide = patternParts(pattern)
		.map(part => (part.length > 1 || part === '[' ? '?' : part))
		.join('');
	const name = wide.lastIndexOf('/') + 1;
	return /^[*?]/.test(wide.slice(name))
		? [wide, `${wide.slice(0, name)}.${wide.slice(name).replace(/^\?/, '')}`]
		: [wide];
}

function parse(path: string, text: string): Site | undefined {
	try {
		const { root, error } = parseToml(text);
		return error ? undefined : rootOf(textConfig('containerd', { path, text }, root));
	} catch (error) {
		// It exceeds a limit of the parser.
		if (error instanceof ExpectedError) {
			return undefined;
		}
		throw error;
	}
}
