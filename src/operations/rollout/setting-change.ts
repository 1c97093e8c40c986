import type { Setting, Settings } from './settings.ts';

/** What kubeadm writes for one file. */
export interface Rendered {
	/** With the configuration that the cluster has. */
	readonly old: Settings;
	readonly wanted: Settings;
	/** With none of the user's settings. */
	readonly plain: Settings;
}

/**
 * `changed`: the user has changed it. `replaced`: so, and the node had a value of its own. `missed`: the cluster's configuration
 * already has it, and the node still has what kubeadm writes without it.
 */
export type Reason = 'changed' | 'replaced' | 'missed';

export interface SettingChange {
	readonly key: string;
	/** Undefined to remove it. */
	readonly to: Setting | undefined;
	readonly reason: Reason;
}
