import { goBoolean, goNumber } from '../../../base/formats/go-values.ts';
import type { YamlPath } from '../../../model/finding.ts';
import type { PlainScalar, TextEdit } from '../../../model/fix.ts';

/** Undefined if the edit is not possible in this place of the file. */
export type Edits = readonly TextEdit[] | undefined;

/** One value in a configuration file, with the ways to edit it. */
export interface FileSetting {
	/** The same in every file and form: `--cert-file`, `LimitNOFILE`, `authorization.mode`, `volumes[etcd-data].hostPath.path`. */
	readonly key: string;
	/** As the file spells it, such as `ETCD_CERT_FILE`. */
	readonly name: string;
	readonly value: string;
	readonly line: number;
	/** `word`: on a command line. `directive`: of a unit. `field`: of YAML or TOML. */
	readonly form: 'word' | 'variable' | 'directive' | 'field';
	/** For a field of YAML: the map that it is in. */
	readonly within?: YamlPath;
	rename(to: string): Edits;
	set(value: string): Edits;
	remove(): Edits;
	/** Adds a setting of the same form. */
	addAfter(name: string, value: string): Edits;
}

export function lineAt(text: string, offset: number): number {
	return text.slice(0, offset).split('\n').length;
}

/** Undefined unless all parts are possible. */
export function joinEdits(...parts: readonly Edits[]): Edits {
	return parts.includes(undefined) ? undefined : parts.flatMap(part => part ?? []);
}

/** Numbers and switches are written without quotes. */
export function toScalar(value: string): PlainScalar {
	const parsed = goNumber(value) ?? goBoolean(value);
	return parsed !== undefined && String(parsed) === value ? parsed : value;
}
