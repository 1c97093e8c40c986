import { fieldAt, itemSites, rootOf, scalarOf, type Site } from '../../analysis/config-tree.ts';
import { memoize } from '../../../base/memoize.ts';
import type { ConfigDocument } from '../../../model/facts.ts';

/** The files of a host or of a workspace. Undefined means that the answer is not known. */
export interface ImportSource {
	read(path: string): Site | undefined;
	/** At least the paths that match. */
	list(pattern: string): readonly string[] | undefined;
	/** Where an absolute path of containerd is in this source; default: at that path. */
	locate?(path: string): string;
}

export interface LoadedFiles {
	/** In the order in which containerd merges them. */
	readonly files: readonly Site[];
	/** False if containerd may read another file. */
	readonly isComplete: boolean;
}

/** Each level is one more question to a host. Quorum defaults. */
const maxDepth = 4;
const maxFiles = 100;

/** Follows `imports` level by level, and reads each file once. Source: containerd, `LoadConfig` and `resolveImports`. */
export function followImports(main: string, source: ImportSource): LoadedFiles {
	const files: Site[] = [];
	const seen = new Set<string>();
	let isComplete = true;
	let level = [main];
	for (let depth = 0; level.length > 0; depth++) {
		const next: string[] = [];
		for (const path of level.filter(each => seen.size < seen.add(each).size)) {
			const file = files.length < maxFiles ? source.read(path) : undefined;
			isComplete &&= file !== undefined;
			files.push(...(file ? [file] : []));
			const imports = file && fieldAt(file, 'imports');
			for (const item of imports ? itemSites(imports) : []) {
				const written = scalarOf(item)?.text;
				const found = written === undefined || depth === maxDepth ? undefined : resolve(written, path, source);
				isComplete &&= found !== undefined;
				next.push(...(found ?? []));
			}
		}
		level = next;
	}
	return { files, isComplete };
}

function resolve(written: string, parent: string, source: ImportSource): readonly string[] | undefined {
	const path = written.startsWith('/')
		? (source.locate?.(cleanPath(written)) ?? cleanPath(written))
		: cleanPath(parent.slice(0, parent.lastIndexOf('/') + 1) + written);
	if (!path.includes('*')) {
		return [path];
	}
	// A folder comes before the names that continue its name.
	const keyOf = (each: string): string => each.replaceAll('/', '\0');
	return source
		.list(path)
		?.filter(each => isMatch(path, each))
		.sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
}

/** As Go's `filepath.Clean`, which ignores links. */
function cleanPath(path: string): string {
	const parts: string[] = [];
	for (const part of path.split('/').filter(each => each !== '' && each !== '.')) {
		if (part === '..' && (parts.length > 0 ? parts.at(-1) !== '..' : path.startsWith('/'))) {
			parts.pop();
		} else {
			parts.push(part);
		}
	}
	return (path.startsWith('/') ? '/' : '') + parts.join('/');
}

/** The parts of a pattern of Go's `filepath.Match`: a class, an escaped character, or any other one. */
export function patternParts(pattern: string): string[] {
	return pattern.match(/\[[^\]]{1,30}\]|\\?[^]/g) ?? [];
}

function isMatch(pattern: string, path: string): boolean {
	// For each length, whether the parts so far match that much of the path.
	let reached = Array.from({ length: path.length + 1 }, (_each, length) => length === 0);
	for (const part of patternParts(pattern)) {
		const before = reached;
		reached = [];
		for (const [length, was] of before.entries()) {
			const fits = length > 0 && fitsPart(part, path.charAt(length - 1));
			reached.push(part === '*' ? was || (fits && reached[length - 1] === true) : fits && before[length - 1] === true);
		}
	}
	return reached[path.length] === true;
}

function fitsPart(part: string, character: string): boolean {
	if (part === '*' || part === '?') {
		return character !== '/';
	}
	if (part.length <= 2) {
		return part.at(-1) === character;
	}
	const ranges = [...part.slice(part[1] === '^' ? 2 : 1, -1).matchAll(/(.)(?:-(.))?/g)];
	return ranges.some(([, from = '', to = from]) => from <= character && character <= to) !== (part[1] === '^');
}

/** The files of a workspace that containerd reads together with this one, which is included. */
export function loadedWith(root: Site, documents: readonly ConfigDocument[]): LoadedFiles {
	const all = configurationsIn(documents).filter(({ files }) => files.some(each => each.document === root.document));
	return all.toSorted((a, b) => b.files.length - a.files.length)[0] ?? { files: [root], isComplete: false };
}

/** Each file with what it imports. A workspace can lack files, so a pattern without a match proves nothing. */
const configurationsIn = memoize((documents: readonly ConfigDocument[]): LoadedFiles[] => {
	const own = documents.filter(({ kind, errors }) => kind === 'containerd' && errors.length === 0);
	const byPath = new Map(own.map(each => [cleanPath(each.id.replaceAll('\\', '/')), rootOf(each)]));
	const list = (pattern: string): string[] | undefined => {
		const found = [...byPath.keys()].filter(path => isMatch(pattern, path));
		return found.length > 0 ? found : undefined;
	};
	return [...byPath.keys()].map(main =>
		followImports(main, { read: path => byPath.get(path), list, locate: path => locateBeside(main, path) }),
	);
});

/** A copy of `/etc/containerd` can be anywhere, and that of a whole host has a prefix. */
function locateBeside(main: string, path: string): string {
	const usual = '/etc/containerd/';
	const folder = main.slice(0, main.lastIndexOf('/') + 1);
	if (folder.endsWith(usual)) {
		return folder.slice(0, -usual.length) + path;
	}
	return path.startsWith(usual) && !/\.d\/$/.test(folder) ? folder + path.slice(usual.length) : path;
}
