import { typeOfFlag } from '../../../config/schema/flags/kubernetes-flags.ts';
import { filesOf } from '../../../host/analysis/machine.ts';
import { readFileSettings } from '../../../host/changes/settings/read-settings.ts';
import type { NodeSetup } from '../../../host/state/node.ts';
import type { HostComponent } from '../../../model/host.ts';
import { findComponent, isWorking, type EditedHost, type FileEdit } from '../edited-host.ts';

/** By keys such as `--event-ttl` or `kubeReserved.cpu`. The values of a repeated flag are joined with commas. Can have secrets. */
export type SettingValues = ReadonlyMap<string, string>;

/** All settings of a component before and after some edits, whichever of its files has them. */
export interface EditedSettings {
	readonly component: string;
	readonly before: SettingValues;
	readonly after: SettingValues;
}

/** K3s and RKE2 pass such flags to a component. */
const passedFlag = /^([\w-]+)-arg (--.+)$/;

export function listEditedSettings(host: EditedHost): EditedSettings[] {
	return host.after.components.flatMap(one => {
		const { component } = one;
		const old = findComponent(host.before, component);
		const after = readValues(one, host.after);
		const before = old ? readValues(old, host.before) : new Map<string, string>();
		const hidden = listHidden(one, host).filter(key => !before.has(key));
		for (const [key, value] of after) {
			if (hidden.includes(key)) {
				before.set(key, value);
			}
		}
		return splitPassed({ component, before, after });
	});
}

/** The settings as an undo changes them. */
export function reverse({ component, before, after }: EditedSettings): EditedSettings {
	return { component, before: after, after: before };
}

export function listChangedKeys({ before, after }: EditedSettings): string[] {
	return [...new Set([...before.keys(), ...after.keys()])].filter(key => before.get(key) !== after.get(key));
}

export function splitList(value = ''): string[] {
	return value.split(',').flatMap(item => item.trim() || []);
}

export function readValues(one: HostComponent, setup: Pick<NodeSetup, 'files'>): Map<string, string> {
	const values = new Map<string, string>();
	const settings = filesOf(one, setup).flatMap(({ path, text }) => readFileSettings(path, text, one.component));
	for (const { key, value } of settings) {
		const earlier = values.get(key);
		values.set(key, earlier !== undefined && isRepeatable(one.component, key) ? `${earlier},${value}` : value);
	}
	// `flags` has its variables replaced, but only the last value of a repeated flag.
	for (const [name, value] of Object.entries(one.flags)) {
		const key = `--${name}`;
		if (!values.has(key) || !isRepeatable(one.component, key)) {
			values.set(key, value);
		}
	}
	return values;
}

function isRepeatable(component: string, key: string): boolean {
	const [, target = component, flag = key] = passedFlag.exec(key) ?? [];
	return flag.startsWith('--') && /^(?:list|repeated|map)$/.test(typeOfFlag(target, flag.slice(2)) ?? '');
}

/** The keys that were already written on the host, but that a broken file or unit kept from being read. A repair does not add them. */
function listHidden(one: HostComponent, { machine, edits, after }: EditedHost): string[] {
	const works = isWorking(machine, one.component);
	return filesOf(one, after).flatMap(({ path, text }) => {
		const edit = edits.find(each => each.path === path);
		if (works && (!edit || readFileSettings(path, edit.before, one.component).length > 0)) {
			return [];
		}
		const settings = readFileSettings(path, text, one.component);
		return settings.filter(({ line }) => !edit || isOldLine(edit, line)).map(({ key }) => key);
	});
}

/** Whether the old text has this line of the new one, apart from indentation and punctuation. */
export function isOldLine({ before, after }: FileEdit, line: number): boolean {
	const wordsOf = (text = ''): string => text.replace(/[^\p{L}\d#]/gu, '');
	const wanted = wordsOf(after.split('\n')[line - 1]);
	return before.split('\n').some(each => wordsOf(each) === wanted);
}

function splitPassed({ component, before, after }: EditedSettings): EditedSettings[] {
	const ownerOf = (key: string): string => passedFlag.exec(key)?.[1] ?? component;
	const select = (values: SettingValues, owner: string): SettingValues =>
		new Map(
			[...values]
				.filter(([key]) => ownerOf(key) === owner)
				.map(([key, value]) => [key.replace(passedFlag, '$2'), value]),
		);
	const owners = new Set([...before.keys(), ...after.keys()].map(ownerOf));
	return [...owners].map(owner => ({ component: owner, before: select(before, owner), after: select(after, owner) }));
}
