import { isMasked } from '../../../base/masks.ts';
import type { FileChange, SettingEdit } from '../../../model/changes/file-change.ts';
import type { OwnSetting } from './subject.ts';

/** An edit that Quorum could make. Nothing says yet that it has to do with the failure. */
export interface Correction {
	/** That of the setting after the edit. */
	readonly key: string;
	readonly path: string;
	readonly edit: SettingEdit;
	readonly origin: FileChange['origin'];
	/** Missing if the edit adds the setting. */
	readonly own?: OwnSetting;
	/** Missing if the edit removes the setting. */
	readonly value?: string;
	/** `mistake`: nobody writes that on purpose. The others can be intended. */
	readonly sign: 'mistake' | 'differs' | 'missing' | 'extra';
	/** For a rename: the other nodes or kubeadm have the same value under the right name. */
	readonly isUsual?: boolean;
}

type Origin = Correction['origin'];

function locate({ line, name, value }: OwnSetting): { line: number; name: string; was?: string } {
	return { line, name, ...(!isMasked(value) && { was: value }) };
}

export function setValue(own: OwnSetting, value: string, origin: Origin, sign: Correction['sign']): Correction {
	return { key: own.key, path: own.path, edit: { kind: 'set', ...locate(own), value }, origin, own, value, sign };
}

export function removeSetting(own: OwnSetting, sign: Correction['sign']): Correction {
	return { key: own.key, path: own.path, edit: { kind: 'remove', ...locate(own) }, origin: 'default', own, sign };
}

export function renameSetting(own: OwnSetting, key: string, to: string): Correction {
	const { line, name, path, value } = own;
	return { key, path, edit: { kind: 'rename', line, name, to }, origin: 'spelling', own, value, sign: 'mistake' };
}
