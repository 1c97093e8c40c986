import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { parse } from 'yaml';

const variables = { K3S_URL: 'server', K3S_TOKEN: 'token', K3S_NODE_NAME: 'node-name', K3S_DATA_DIR: 'data-dir' };

/** The settings of the double of K3s. It shares no code with the reader under test. */
export function readSettings(args: readonly string[]): Map<string, string[]> {
	const flags = new Map<string, string[]>();
	args.forEach((word, index) => {
		const [, name, inline] = /^--([^=]+)(?:=(.*))?$/.exec(word) ?? [];
		const next = args[index + 1];
		const value = inline ?? (next === undefined || next.startsWith('--') ? 'true' : next);
		if (name) flags.set(name, [...(flags.get(name) ?? []), value]);
	});
	const settings = new Map<string, string[]>();
	for (const [variable, name] of Object.entries(variables)) {
		const value = process.env[variable];
		if (value) settings.set(name, [value]);
	}
	const main = flags.get('config')?.at(-1) ?? process.env['K3S_CONFIG_FILE'] ?? '/etc/rancher/k3s/config.yaml';
	const dropIns = existsSync(`${main}.d`) ? readdirSync(`${main}.d`).filter(name => /\.ya?ml$/.test(name)) : [];
	for (const path of [main, ...dropIns.sort().map(name => `${main}.d/${name}`)].filter(each => existsSync(each))) {
		for (const [key, value] of Object.entries(parse(readFileSync(path, 'utf8')) ?? {})) {
			const name = key.replace(/\+$/, '');
			settings.set(name, [...(key === name ? [] : (settings.get(name) ?? [])), ...[value ?? ''].flat().map(String)]);
		}
	}
	return new Map([...settings, ...flags]);
}
