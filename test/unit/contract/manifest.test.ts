import assert from 'node:assert/strict';
import { existsSync, globSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { contextValues } from '../../../src/vscode/tree/context-values.ts';

interface Manifest {
	readonly capabilities: { readonly untrustedWorkspaces: { readonly restrictedConfigurations: readonly string[] } };
	readonly contributes: {
		readonly commands: readonly { readonly command: string; readonly category: string }[];
		readonly configuration: readonly { readonly properties: Readonly<Record<string, { readonly scope: string }>> }[];
		readonly menus: Readonly<
			Record<string, readonly { readonly command?: string; readonly when?: string; readonly group?: string }[]>
		>;
		readonly views: Readonly<Record<string, readonly { readonly id: string; readonly icon: string }[]>>;
		readonly viewsWelcome: readonly { readonly view: string; readonly when: string; readonly contents: string }[];
		readonly walkthroughs: readonly { readonly steps: readonly WalkthroughStep[] }[];
	};
}

interface WalkthroughStep {
	readonly id: string;
	readonly media: { readonly markdown: string };
	readonly completionEvents: readonly string[];
}

const manifestText = readFileSync('package.json', 'utf8');
const { capabilities, contributes } = JSON.parse(manifestText) as Manifest;
const words = JSON.parse(readFileSync('package.nls.json', 'utf8')) as Record<string, string>;
const declared = contributes.commands.map(({ command }) => command);
const views = Object.values(contributes.views)
	.flat()
	.map(({ id }) => id);
const sources = globSync('src/{vscode/**/*,extension}.ts').map(path => readFileSync(path, 'utf8'));
const whens = [...Object.values(contributes.menus).flat(), ...contributes.viewsWelcome].flatMap(
	({ when }) => when ?? [],
);

function named(text: string, pattern: RegExp): string[] {
	return [...new Set([...text.matchAll(pattern)].map(([, name]) => name ?? ''))].sort();
}

/** The language features register their own command, also in a browser. */
const inTable = declared.filter(id => id !== 'quorum.applyAllFixes');

describe('The manifest', () => {
	it('declares exactly the commands of the code', () => {
		const table = readFileSync('src/vscode/commands.ts', 'utf8');
		assert.deepEqual(
			inTable.toSorted(),
			named(table, /^\t(\w+):/gm).map(name => `quorum.${name}`),
		);
		assert.ok(contributes.commands.every(({ category }) => category === 'Quorum'));
	});

	const hidden = contributes.menus['commandPalette']?.filter(({ when }) => when === 'false') ?? [];

	it('keeps the tasks that 0.1.0 had in the palette', () => {
		const released = `addConnection browseKeys diagnoseEtcd exportReport migrateKubeadm open
			openSample operateCluster recoverCluster resumePlan saveSnapshot showFinding
			showReport`.split(/\s+/);
		assert.deepEqual(
			hidden.filter(({ command }) => released.some(name => command === `quorum.${name}`)),
			[],
		);
	});

	it('has its code in folders of at most 40 files', () => {
		const folders = Map.groupBy(globSync('src/**/*.ts'), path => dirname(path));
		assert.ok(folders.size > 10);
		assert.deepEqual(
			[...folders].filter(([, files]) => files.length > 40).map(([folder]) => folder),
			[],
		);
	});

	it('refers only to existing commands in menus, texts, and the code', () => {
		const inMenus = Object.values(contributes.menus)
			.flat()
			.flatMap(({ command }) => command ?? []);
		const inTexts = named(Object.values(words).join('\n'), /command:(quorum\.\w+(?:\.\w+)?)/g);
		const inCode = named(sources.join('\n'), /(?:command:|executeCommand\(|command =) '(quorum\.[\w.]+)'/g);
		const known = [...declared, ...views.map(view => `${view}.focus`)];
		const unknownCommands = [...inMenus, ...inTexts, ...inCode].filter(command => !known.includes(command));
		assert.ok(inMenus.length > 10 && inTexts.length > 3 && inCode.length > 1, 'the patterns find too little');
		assert.deepEqual(unknownCommands, []);
	});

	it('declares exactly the views of the code', () => {
		assert.deepEqual([...views].sort(), named(sources.join('\n'), /createTreeView\('([\w.]+)'/g));
		assert.ok(contributes.viewsWelcome.every(({ view }) => views.includes(view)));
	});

	it('declares exactly the settings that are read', () => {
		const settings = contributes.configuration.flatMap(({ properties }) => Object.keys(properties));
		const read = named(readFileSync('src/vscode/settings.ts', 'utf8'), /(?:Of|valueOf)\('(quorum\.\w+)'/g);
		assert.deepEqual([...settings].sort(), read);
	});

	it('allows no setting in an untrusted workspace', () => {
		const settings = contributes.configuration.flatMap(({ properties }) => Object.entries(properties));
		const ofWorkspaces = settings.filter(([, { scope }]) => scope !== 'machine').map(([name]) => name);
		assert.deepEqual([...capabilities.untrustedWorkspaces.restrictedConfigurations].sort(), ofWorkspaces.sort());
	});

	it('uses exactly the context keys of the code', () => {
		const ofViews = Object.values(contributes.views).flatMap(each => each.map(({ when = '' }) => when));
		const keys = named([...whens, ...ofViews].join('\n'), /(?:^|(?<!==)[\s!(])(quorum\.\w+)/g).filter(
			key => !views.includes(key),
		);
		const set = named(sources.join('\n'), /setContext\('(quorum\.\w+)'/g);
		assert.deepEqual(keys, set);
	});

	it('has menus only for existing tree items', () => {
		const fits = (when: string): boolean => {
			const [, literal] = /viewItem == ([\w.]+)/.exec(when) ?? [];
			const [, pattern] = /viewItem =~ \/((?:\\.|[^/])+)\//.exec(when) ?? [];
			return contextValues.some(value => value === literal || (pattern && new RegExp(pattern).test(value)));
		};
		const ofItems = whens.filter(when => when.includes('viewItem'));
		assert.ok(ofItems.length > 5);
		assert.deepEqual(
			ofItems.filter(when => !fits(when)),
			[],
		);
	});

	it('offers on the row of a context only what applies to it, and each command once', () => {
		const menuOf = (value: string): string[] =>
			[...(contributes.menus['view/item/context'] ?? []), ...(contributes.menus['quorum.report'] ?? [])]
				.filter(({ when, group }) => {
					const [, pattern] = /viewItem =~ \/((?:\\.|[^/])+)\//.exec(when ?? '') ?? [];
					return !group?.startsWith('inline') && (when === undefined || (pattern && new RegExp(pattern).test(value)));
				})
				.flatMap(({ command }) => command?.replace('quorum.', '') ?? []);
		const asked = ['connectCluster', 'disconnectCluster', 'allowEtcdAccess', 'operateCluster', 'showReport'];
		const offered = (value: string) => asked.flatMap(name => menuOf(value).filter(each => each === name));
		assert.deepEqual(offered('kubeContext.closed'), asked.toSpliced(1, 1));
		assert.deepEqual(offered('kubeContext.connected.allowed.diagnosed'), ['disconnectCluster', ...asked.slice(3)]);
		assert.deepEqual(offered('kubeContext.connected.noSsh.managed'), ['disconnectCluster', 'showReport']);
	});

	it('has all its texts and no unused ones', () => {
		assert.deepEqual(named(manifestText, /"%([^%"]+)%"/g), Object.keys(words).sort());
	});

	it('includes the files that it refers to', () => {
		const named = contributes.walkthroughs.flatMap(({ steps }) => steps.map(({ media }) => media.markdown));
		const icons = Object.values(contributes.views).flatMap(each => each.map(({ icon }) => icon));
		const missing = [...named, ...icons, 'media/icon.png', 'media/sample/recording.json'].filter(
			path => !existsSync(path),
		);
		assert.deepEqual(missing, []);
	});

	it('has a walkthrough that begins with the three main tasks and the sample', () => {
		const ids = contributes.walkthroughs.flatMap(each => each.steps).map(({ id }) => id);
		assert.deepEqual(ids.slice(0, 4), ['browse', 'diagnose', 'kubeadm', 'sample']);
	});
});
