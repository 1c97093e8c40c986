import * as v from 'valibot';
import { flag, text, texts, type Infer } from '../../base/schema.ts';

/** The name of the host in the report, and the components that start again with the change. */
const site = { host: text, components: texts };

/** A change to a host that is not an edit of a file. */
export type MachineChange = Infer<typeof machineChangeShape>;
export const machineChangeShape = v.variant('kind', [
	v.object({
		kind: v.literal('set-access'),
		...site,
		path: text,
		owner: v.exactOptional(text),
		/** As chmod takes it. */
		mode: v.exactOptional(text),
		isRecursive: v.exactOptional(flag),
	}),
	v.object({ kind: v.literal('move-manifests'), ...site, paths: texts, into: text }),
	v.object({ kind: v.literal('run-service'), ...site, action: v.picklist(['start', 'restart', 'resume']) }),
	v.object({ kind: v.literal('set-kernel-parameter'), ...site, name: text, value: text, was: text }),
	v.object({
		kind: v.literal('remake-credentials'),
		...site,
		/** As `kubeadm init phase` takes it, such as `certs apiserver`. */
		phase: texts,
		paths: texts,
	}),
]);

/** What a plan does on the host for a change. The commands are those that the step prints. */
export interface MachineWork {
	/** Files that the commands write, create, move or delete. They are saved first, or noted as missing. */
	readonly files: readonly string[];
	/** Paths whose owner or mode the commands change, perhaps with all below them. These are noted first. */
	readonly accessOf: readonly string[];
	/** Without the start of the components. */
	readonly commands: readonly (readonly string[])[];
	/** What the way back needs besides the files, owners and modes. */
	readonly undo: readonly (readonly string[])[];
}
