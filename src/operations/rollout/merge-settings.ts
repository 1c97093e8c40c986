import { mergeSwitches } from './merge-switches.ts';
import type { Reason, Rendered, SettingChange } from './setting-change.ts';
import { isSame, type Setting, type Settings } from './settings.ts';

/** What a real file needs, so that it has the difference between the old and the wanted configuration. All else stays. */
export function mergeSettings(real: Settings, rendered: Rendered): SettingChange[] {
	const keys = new Set([...rendered.wanted.keys(), ...rendered.old.keys(), ...rendered.plain.keys()]);
	return [...keys].flatMap(key => {
		const present = real.get(key);
		const isEdited = !isSame(rendered.old.get(key), rendered.wanted.get(key));
		const merged = present && isEdited ? mergeSwitches(present, rendered) : undefined;
		if (merged) {
			return merged;
		}
		const reason = findReason(present, key, rendered);
		return reason ? [{ key, to: rendered.wanted.get(key), reason }] : [];
	});
}

/** The keys of the changes that return to what kubeadm writes by itself. Probes, ports and mounts only follow from these. */
export function listLeftOut(
	changes: readonly SettingChange[],
	{ wanted, plain }: Rendered,
	component: string,
): string[] {
	return changes
		.map(({ key }) => key)
		.filter(key => component === 'kubelet' || /^(?:--|env |volumes )/.test(key))
		.filter(key => isSame(wanted.get(key), plain.get(key)));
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
