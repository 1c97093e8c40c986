/** Finds settings in the text of a unit, a file of variables or a YAML file. */
import { variableOfFlag } from '../../../src/model/flags.ts';
import type { TargetKind } from '../drill.ts';

export interface SettingLine {
	/** The flag, whichever way it is written; for a directive of a unit, its own name. */
	readonly name: string;
	readonly kind: TargetKind;
	/** By which a report can point at it. */
	readonly words: readonly string[];
	/** The name as it is written. */
	readonly key: string;
	readonly value: string;
	readonly path: string;
	readonly index: number;
	write(key: string, value: string): string;
}

const forms = {
	flag: /^(\s*(?:- )?--)([\w-]+)(=)(.*?)( \\)?$/,
	variable: /^()(ETCD_\w+)(=)(.*)$/,
	directive: /^()([A-Z][a-z]\w+)(=)(.*?)( \\)?$/,
	yaml: /^(\s*)([\w-]+)(: )(.*)$/,
};

export function wordsOfFlag(flag: string): string[] {
	return [flag.includes('-') ? flag : `--${flag}`, variableOfFlag(flag)];
}

export function findSettingLines(path: string, text: string): SettingLine[] {
	let section = '';
	return text.split('\n').flatMap((line, index) => {
		section = /^(?:\[\w+\]|[\w-]+:)$/.test(line) ? line : section;
		const [form, pattern] = Object.entries(forms).find(([, each]) => each.test(line)) ?? [];
		const [, before, key, between, value, after = ''] = pattern?.exec(line) ?? [];
		const isDirective = form === 'directive';
		if (key === undefined || (isDirective && section !== '[Service]')) return [];
		const isOfPeers = before !== '' && section === 'peer-transport-security:';
		const name =
			form === 'variable' ? key.slice(5).toLowerCase().replaceAll('_', '-') : isOfPeers ? `peer-${key}` : key;
		const write = (newKey: string, newValue: string) => before + newKey + between + newValue + after;
		const [kind, words] = isDirective ? (['unit', [`${name}=`]] as const) : (['setting', wordsOfFlag(name)] as const);
		return [{ name, kind, words, key, value, path, index, write }];
	});
}
