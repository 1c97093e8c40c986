import { isSame, type Setting, type Settings } from './settings.ts';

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

/** What a real file needs, so that it has the difference between the old and the wanted configuration. All else stays. */
export function mergeSettings(real: Settings, rendered: Rendered): SettingChange[] {
	const keys = new Set([...rendered.wanted.keys(), ...rendered.old.keys(), ...rendered.plain.keys()]);
	return [...keys].flatMap(key => {
		const reason = findReason(real.get(key), key, rendered);
		return reason ? [{ key, to: rendered.wanted.get(key), reason }] : [];
	});
}

function findReason(present: Setting | undefined, key: string, rendered: Rendered): Reason | undefined {
	const [old, wanted, plain] = [rendered.old.get(key), rendered.wanted.get(key), rendered.plain.get(key)];
	if (isSame(present, wanted)) {
		return undefined;
	}
	if (isSame(old, wanted)) {
		return isSame(present, plain) ? 'missed' : undefined;
	}
	if (present === undefined || isSame(present, old) || isSame(present, plain)) {
		return 'changed';
	}
	// To take a setting out of the configuration says nothing against the value that a node has instead.
	return isSame(wanted, plain) ? undefined : 'replaced';
}
