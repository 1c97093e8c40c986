import type { HostComponent, HostState } from '../../../model/host.ts';
import { filesOf } from '../../analysis/machine.ts';
import { readFileSettings } from '../settings/read-settings.ts';
import { scanSettings, toPlainName } from '../settings/scan-settings.ts';
import { turnsProtectionOff } from './protections.ts';

/** `turnsProtectionOff` for all settings of a component, if one of its files gets another text. */
export function losesProtection(one: HostComponent, state: HostState, path: string, text: string): boolean {
	const present = filesOf(one, state);
	const edited = present.map(file => (file.path === path ? { ...file, text } : file));
	const isInvalid = (file: (typeof present)[number]): boolean =>
		file.path === path && file.text.trim() !== '' && readFileSettings(path, file.text, one.component).length === 0;
	// Both sides are read in the same way, so that their names agree.
	const mustScan = present.some(isInvalid);
	const read = (files: typeof present): Map<string, string> => {
		if (mustScan) {
			return scanSettings(files.map(file => file.text).join('\n'));
		}
		const settings = files.flatMap(file => readFileSettings(file.path, file.text, one.component));
		return new Map(settings.map(({ key, value }) => [toPlainName(key), value]));
	};
	const before = read(present);
	const after = read(edited);
	const authorizers = after.get('authorizationmode') ?? after.get('authorizationconfig');
	return [...new Set([...before.keys(), ...after.keys()])].some(name =>
		turnsProtectionOff(
			name,
			before.get(name),
			/^authorization(?:mode|config)$/.test(name) ? authorizers : after.get(name),
		),
	);
}
