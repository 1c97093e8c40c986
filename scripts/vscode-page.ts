import { globSync, readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { format, resolveConfig } from 'prettier';

interface MenuItem {
	readonly command?: string;
	readonly when?: string;
}

interface Setting {
	readonly type: string;
	readonly markdownDescription: string;
	readonly default?: unknown;
	readonly scope?: string;
	readonly items?: { readonly properties?: Settings };
}

type Settings = Readonly<Record<string, Setting>>;

interface Contributions {
	readonly commands: readonly { readonly command: string; readonly title: string }[];
	readonly configuration: readonly { readonly properties: Settings }[];
	readonly menus: Readonly<Record<string, readonly MenuItem[]>>;
	readonly submenus: readonly { readonly id: string; readonly label: string }[];
	readonly views: Readonly<Record<string, readonly { readonly id: string; readonly name: string }[]>>;
}

export const vscodePagePath = 'docs/vscode.md';

/** The reference of all commands and settings, from the manifest of the extension. */
export async function vscodePage(): Promise<string> {
	const contributions = await readContributions();
	const sources = globSync('src/vscode/**/*.ts').map(path => readFileSync(path, 'utf8'));
	const commands = contributions.commands
		.toSorted((a, b) => a.title.localeCompare(b.title, 'en'))
		.map(({ command, title }) => [title, `\`${command}\``, placesOf(command, contributions, sources).join('; ')]);
	const settings = contributions.configuration.flatMap(({ properties }) => Object.entries(properties));
	const parts = [
		'# VS Code commands and settings',
		'Generated from `package.json` by `npm run generate`. [Checks](checks.md) has the IDs for severities and parameters.',
		'## Commands',
		'In the command palette, each title starts with "Quorum:". Some commands appear only when there is a connection or a report.',
		table(['command', 'ID', 'where'], commands),
		'## Settings',
		...settings.flatMap(([name, setting]) => settingSection(name, setting)),
	];
	return format(parts.join('\n\n'), { ...(await resolveConfig(vscodePagePath)), filepath: vscodePagePath });
}

/** Replaces each `%key%` with its English text. */
async function readContributions(): Promise<Contributions> {
	const texts = JSON.parse(await readFile('package.nls.json', 'utf8')) as Record<string, string>;
	const manifest = JSON.parse(await readFile('package.json', 'utf8'), (_name, value: unknown) =>
		typeof value === 'string' ? value.replace(/^%(.+)%$/, (whole, key: string) => texts[key] ?? whole) : value,
	) as { contributes: Contributions };
	return manifest.contributes;
}

function placesOf(command: string, contributions: Contributions, sources: readonly string[]): string[] {
	const { commandPalette = [], ...menus } = contributions.menus;
	const isHidden = commandPalette.some(item => item.command === command && item.when === 'false');
	const places = new Set(isHidden ? [] : ['palette']);
	for (const [menu, items] of Object.entries(menus)) {
		for (const item of items.filter(each => each.command === command)) {
			places.add(menuName(menu, item, contributions));
		}
	}
	if (places.size > 0) {
		return [...places];
	}
	if (!sources.some(text => text.includes(`'${command}'`))) {
		throw new Error(`No palette entry, menu, link or button offers ${command}. Offer it, or delete it.`);
	}
	return ['a link or button'];
}

function menuName(menu: string, { when = '' }: MenuItem, { views, submenus }: Contributions): string {
	const [, viewId] = /\bview == (\S+)/.exec(when) ?? [];
	const allViews = Object.values(views).flat();
	const view = allViews.find(({ id }) => id === viewId)?.name ?? 'the sidebar';
	const names = new Map([
		['view/title', `title of ${view}`],
		['view/item/context', `row in ${view}`],
		['editor/title', 'editor title'],
		['explorer/context', 'Explorer'],
		...submenus.map(({ id, label }): [string, string] => [id, `submenu ${label}`]),
	]);
	return names.get(menu) ?? menu;
}

function settingSection(name: string, setting: Setting): string[] {
	const scope = setting.scope === 'machine' ? ' A workspace cannot set it.' : '';
	const parts = [
		`### ${name}`,
		setting.markdownDescription,
		`Type: ${setting.type}. Default: \`${JSON.stringify(setting.default)}\`.${scope}`,
	];
	const fields = Object.entries(setting.items?.properties ?? {});
	if (fields.length > 0) {
		const rows = fields.map(([field, { type, markdownDescription }]) => [`\`${field}\``, type, markdownDescription]);
		parts.push(table(['field', 'type', 'description'], rows));
	}
	return parts;
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
	return [head, head.map(() => '---'), ...rows]
		.map(cells => `| ${cells.map(cell => cell.replaceAll('|', '\\|')).join(' | ')} |`)
		.join('\n');
}
