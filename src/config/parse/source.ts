import type { Doubt } from '../../model/doubt.ts';

/** A file with the path from the command line, or the URI from the editor. */
export interface SourceFile {
	readonly path: string;
	readonly text: string;
	/** From a compressed file or an archive, so it cannot be written. */
	readonly isPacked?: true;
	/** Why the text is empty, if that is no fault: the file is encrypted, an archived copy, or a link. */
	readonly whyNotRead?: string;
	/** What its surroundings say against its being final, such as a kustomization that names it. */
	readonly doubt?: Doubt;
	/** The file and line of a script that edits it. Looked for only before `--fix` and `--migrate`. */
	readonly editedBy?: string;
	/** It is parsed even if no rule reads it. */
	readonly isWanted?: true;
	/** Syntax trees are not kept, and are parsed again where a finding needs one. */
	readonly isLean?: boolean;
}

/** Offsets in a file in UTF-16 units, the end exclusive. */
export interface Range {
	readonly start: number;
	readonly end: number;
}

export interface Place extends Range {
	readonly path: string;
	/** False if the field does not exist: then this is the deepest existing key on its path. */
	readonly isExact: boolean;
}

export interface FileProblem {
	readonly path: string;
	/**
	 * `invalid`: YAML with errors, partly used. `template`: not YAML until it is rendered. `withheld`: encrypted, archived
	 * or stored elsewhere. `unreadable`: too deep or long. `embedded`: a configuration is inside it in an unknown way.
	 */
	readonly kind: 'invalid' | 'template' | 'withheld' | 'unreadable' | 'embedded';
	/** 1-based, where known. */
	readonly line?: number;
	/** Error message if it is withheld or unreadable. */
	readonly reason?: string;
}
