import type { HostScript } from './host-script.ts';

/** Overridden etcd flags, without dashes. */
export type StartFlags = Readonly<Record<string, string>>;

/** Scripts to stop and start etcd on one host, depending on what runs it. */
export interface Supervised {
	/** Folder for moved files and files of the plan. */
	readonly folder: string;
	/** Existing files and folders that the scripts change, and folders that they create. */
	readonly changes: readonly string[];
	/** Whether a kubelet starts etcd. */
	readonly hasKubelet: boolean;
	/** Why `force` and `join` would have no effect, if so. */
	readonly ignoresFlags?: string;
	/** The command that undoes `fence`. */
	readonly unfence: string;
	/** Stops etcd and prevents its start, also after a reboot. */
	readonly fence: HostScript;
	readonly isFenced: HostScript;
	/** Starts etcd with `--force-new-cluster` and ensures that the flag is removed later. */
	readonly force: HostScript;
	/** Restarts etcd without the flag. */
	readonly release: HostScript;
	readonly start: HostScript;
	readonly isStarted: HostScript;
	join(flags: StartFlags): HostScript;
	isJoined(flags: StartFlags): HostScript;
	/** Removes the settings for `join` once the member has its data; undefined if they can stay. */
	readonly settle?: HostScript;
}
