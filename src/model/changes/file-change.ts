import * as v from 'valibot';
import { number, text, type Infer } from '../../base/schema.ts';
import { fixShape } from '../fix.ts';

/** `name` is a flag, a variable or a key as the file spells it. `line` starts at 1. */
export type SettingEdit = Infer<typeof settingEdit>;
const settingEdit = v.variant('kind', [
	v.object({ kind: v.literal('rename'), line: number, name: text, to: text }),
	v.object({ kind: v.literal('set'), line: number, name: text, value: text }),
	v.object({ kind: v.literal('add'), name: text, value: text }),
	v.object({ kind: v.literal('remove'), line: number, name: text }),
	v.object({ kind: v.literal('fix'), fix: fixShape }),
]);

/** Edits a configuration file of a host, and restarts the component that reads it. */
export type FileChange = Infer<typeof fileChangeShape>;
export const fileChangeShape = v.object({
	kind: v.literal('edit-file'),
	/** The name of the host in the report. */
	host: text,
	path: text,
	component: text,
	edits: v.array(settingEdit),
	/** Where the new value is from. */
	origin: v.picklist(['spelling', 'other-nodes', 'kubeadm', 'default']),
});
