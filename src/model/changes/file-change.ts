import * as v from 'valibot';
import { number, text, texts, type Infer } from '../../base/schema.ts';
import { path } from '../yaml-path.ts';

/** `line` starts at 1. `was` is the value that the file must still have; it is missing if that is masked. */
const site = { line: number, name: text };
const was = v.exactOptional(text);

/** `name` is a flag, a variable or a key as the file spells it. Lines are those before any edit. */
export type SettingEdit = Infer<typeof settingEdit>;
const settingEdit = v.variant('kind', [
	v.object({ kind: v.literal('rename'), ...site, to: text }),
	v.object({ kind: v.literal('set'), ...site, value: text, was }),
	/** After the last setting that starts in `line`, in the same form. */
	v.object({ kind: v.literal('add'), ...site, value: text }),
	/** A key of the YAML map at `within`. */
	v.object({ kind: v.literal('insert'), within: path, name: text, value: text }),
	v.object({ kind: v.literal('remove'), ...site, was }),
]);

/** Replaces the masked lines `was` from `line` on. `above` is the line before them. */
export type LinesEdit = Infer<typeof linesEdit>;
const linesEdit = v.object({
	kind: v.literal('lines'),
	line: number,
	above: v.exactOptional(text),
	was: texts,
	lines: texts,
});

/** Edits a configuration file of a host, and restarts the component that reads it. */
export type FileChange = Infer<typeof fileChangeShape>;
export const fileChangeShape = v.object({
	kind: v.literal('edit-file'),
	/** The name of the host in the report. */
	host: text,
	path: text,
	component: text,
	edits: v.array(v.variant('kind', [settingEdit, linesEdit])),
	/** The file was deleted, and is created with this octal mode. */
	newMode: v.exactOptional(text),
	/** Where the new value is from. `own-files`: other settings and files of this host. */
	origin: v.picklist(['spelling', 'other-nodes', 'member-list', 'own-files', 'kubeadm', 'default', 'earlier-state']),
});
