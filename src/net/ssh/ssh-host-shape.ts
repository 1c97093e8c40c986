import * as v from 'valibot';
import { flag, number, text, type Infer } from '../../base/schema.ts';

export const containerRuntimes = ['docker', 'podman'] as const;

/** A host that `ssh` can reach, a container or this machine. JSON without secrets, so that a resumed plan uses the same hosts. */
export type SshHost = Infer<typeof sshHostShape>;
export const sshHostShape = v.object({
	/** The name that steps refer to. */
	name: text,
	/** Destination for `ssh`: an address, or a host in `~/.ssh/config`. */
	destination: text,
	user: v.exactOptional(text),
	port: v.exactOptional(number),
	identityFile: v.exactOptional(text),
	/** Replaces `~/.ssh/config`. */
	configFile: v.exactOptional(text),
	/** Whether printed commands need `sudo`. A session finds that out by itself. */
	sudo: flag,
	/** The destination is a container of this runtime, which needs no SSH. */
	runtime: v.exactOptional(v.picklist(containerRuntimes)),
	/** In a plan: the machine that runs it, which needs no SSH. */
	isLocal: v.exactOptional(flag),
});
