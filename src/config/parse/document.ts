import type { ConfigDocument, ConfigNode, DocumentId } from '../../model/facts.ts';
import type { YamlPath } from '../../model/finding.ts';
import type { EmbeddedText } from './embedded/embedded-texts.ts';
import type { FileProblem, Range, SourceFile } from './source.ts';
import type { Description } from './description.ts';
import type { TextField } from './text-field.ts';
import type { YamlValue } from './yaml/yaml-value.ts';

/** One document of a file in any format. */
export interface ManifestDocument {
	readonly id: DocumentId;
	/** Only in YAML and JSON. */
	readonly root?: YamlValue | undefined;
	/** Only in line-based formats. */
	readonly fields?: readonly TextField[];
	/** Ranges of YAML syntax errors. */
	readonly syntax: readonly Range[];
	/** Range of a field. If it does not exist, that of the deepest existing key on its path. */
	find(path: YamlPath, part: 'key' | 'value', occurrence?: number): Range & { readonly isExact: boolean };
}

/** The result of reading a file in one format. */
export interface Reading {
	readonly documents: readonly ManifestDocument[];
	readonly descriptions: readonly Description[];
	readonly configs: readonly ConfigDocument[];
	readonly problems: readonly FileProblem[];
	/** Set if the file has another language, and only these texts in it were read. */
	readonly embedded?: readonly EmbeddedText[];
}

export const nothingRead: Reading = { documents: [], descriptions: [], configs: [], problems: [] };

/** The ID of the first document is the path of the file, which usually has only one. */
export function documentIdOf(path: string, index: number): DocumentId {
	return index === 0 ? path : `${path}#${index + 1}`;
}

/** Opaque ID of a folder, equal for all its files. */
export function folderOf(path: string): string {
	return path.replace(/[/\\]?[^/\\]*$/, '');
}

/** Converts a file in a line-based format to one document. */
export function textConfig(kind: string, { path }: SourceFile, root: ConfigNode): ConfigDocument {
	const id = documentIdOf(path, 0);
	return { id, kind, apiVersion: '', bundle: `${path}|0`, root, errors: [], folder: folderOf(path) };
}
