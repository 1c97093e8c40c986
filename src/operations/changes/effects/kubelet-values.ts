import { defaultEvictionHard } from '../../../config/kubeadm/kubelet-values.ts';
import { splitList, type SettingValues } from './edited-settings.ts';

/** A map of the kubelet, such as `kubeReserved`. Its flag replaces the field. */
export function readKubeletMap(values: SettingValues, flag: string, field: string): Map<string, string> {
	const inFlag = values.get(flag);
	if (inFlag !== undefined) {
		const pairs = splitList(inFlag).map(pair => pair.split(/[<=]/));
		return new Map(pairs.map(([name = '', value = '']) => [name, value]));
	}
	const inFile = [...values].filter(([key]) => key.startsWith(`${field}.`));
	return new Map(inFile.map(([key, value]) => [key.slice(field.length + 1), value]));
}

/** By signal. One hard threshold turns off the default ones, unless the kubelet is set to merge them. */
export function readThresholds(values: SettingValues, kind: 'hard' | 'soft'): ReadonlyMap<string, string> {
	if (kind === 'soft') {
		return readKubeletMap(values, '--eviction-soft', 'evictionSoft');
	}
	const own = readKubeletMap(values, '--eviction-hard', 'evictionHard');
	const hasDefaults = own.size === 0 || values.get('mergeDefaultEvictionSettings') === 'true';
	return hasDefaults ? new Map([...Object.entries(defaultEvictionHard), ...own]) : own;
}
