/** Finds settings in the text of a unit, a file of variables or a YAML file. */

export interface SettingLine {
	/** The flag, whichever way it is written; for a directive of a unit, its own name. */
	readonly name: string;
	readonly isDirective: boolean;
	/** The name as it is written. */
	readonly key: string;
	readonly value: string;
	readonly path: string;
	readonly index: number;
	write(key: string, value: string): string;
}

const forms = {
	flag: /^(\s*--)([\w-]+)(=)(.*?)( \\)?$/,
	variable: /^()(ETCD_\w+)(=)(.*)$/,
	directive: /^()([A-Z][a-z]\w+)(=)(.*?)( \\)?$/,
	yaml: /^(\s*)([\w-]+)(: )(.*)$/,
};

export function variableOf(flag: string): string {
	return `ETCD_${flag.toUpperCase().replaceAll('-', '_')}`;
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
		return [{ name, isDirective, key, value, path, index, write }];
	});
}
