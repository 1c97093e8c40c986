import type { ConfigNode, ConfigScalar } from '../../model/facts.ts';
import { isPlaceholder } from '../../base/placeholder.ts';
import { commandIn, isShell, programOf, splitWords } from '../../base/shell/shell-words.ts';
import { entriesOf, fieldAt, isOpaque, itemSites, scalarOf, type Site } from '../analysis/config-tree.ts';
import { readCommandLine } from '../parse/command-line.ts';
import type { Version } from '../../base/version.ts';
import type { YamlPath } from '../../model/finding.ts';
import { memoize } from '../../base/memoize.ts';
import { isTrue } from '../analysis/go-scalar.ts';

/** A component that a document starts or sets flags for. */
export interface Component {
	/** `etcd`, `kube-apiserver` and so on. */
	readonly name: string;
	readonly origin:
		'kubeadm' | 'static-pod' | 'config-file' | 'etcd-config' | 'systemd-unit' | 'environment' | 'arguments';
	readonly root: Site;
	readonly container?: Site;
	/** In a Compose file. */
	readonly service?: Site;
	/** Missing if unknown. */
	readonly version?: Version;
	readonly versionSite?: Site;
	/** In file order; the last one with a name is used. */
	readonly settings: readonly Setting[];
	/** Words on the command line that are neither flags nor values. */
	readonly others: readonly Site[];
	/** Further settings can come from other sources. */
	readonly isPartial: boolean;
	/** Path for a new flag; its deepest existing part is used. */
	readonly home: YamlPath;
}

/** One setting, by the name of its flag. */
export interface Setting {
	/** Without dashes. */
	readonly flag: string;
	/** As written before `=` or as a key, with dashes. */
	readonly written: string;
	/** Missing for placeholders, values that are not scalars, and missing values. */
	readonly text?: string;
	/** A word `--flag=value` or `flag=value`. */
	readonly isWord?: true;
	/** The value is a separate word after the flag. */
	readonly isApart?: true;
	/** A word in a string that contains the whole command. */
	readonly isInScript?: boolean;
	readonly isVariable?: true;
	/** A key of the program's configuration file. */
	readonly isField?: true;
	/** Set by kubeadm. Its sites are the field that it is derived from, or the document for a default. */
	readonly source?: 'derived' | 'default';
	readonly nameSite: Site;
	readonly namePart: 'key' | 'value';
	readonly site: Site;
	readonly whole: Site;
}

/** The settings on a command line, and the words that are neither flags nor values. */
export interface Command {
	readonly settings: readonly Setting[];
	readonly others: readonly Site[];
}

export function containerSites(root: Site): Site[] {
	const specs = [fieldAt(root, 'spec'), fieldAt(root, 'spec', 'template', 'spec')];
	return specs.flatMap(spec => {
		const list = spec && fieldAt(spec, 'containers');
		return list ? itemSites(list) : [];
	});
}

/** The words after a program that is started directly or by a script; undefined if another program is started. */
export function wordsAfter(items: readonly Site[], program: string): readonly Site[] | undefined {
	const texts = items.map(textOf);
	if (!isShell(texts)) {
		// The value of a first flag can end like the path of a program: `--kubelet-service=kube-system/kubelet`.
		return programOf(texts[0]) === program && !texts[0]?.startsWith('-') ? items.slice(1) : undefined;
	}
	const script = items[2];
	const command = commandIn(texts[2] ?? '', program);
	return script && command.length > 0 ? command.slice(1).map(word => wordSite(script, word)) : undefined;
}

/** The words of a command that is a list or one string. */
export function wordsOf(command: Site): readonly Site[] {
	// A variable stays in its word. The expression of a template can have spaces, and hide any words.
	const isOpen = isPlaceholder(textOf(command).replace(/\$\{[^\s{}]*\}|\$\w+/g, 'v'));
	const words = splitWords(isOpen ? '' : textOf(command)).map(({ text }, index) => wordSite(command, { index, text }));
	return [...itemSites(command), ...words];
}

function textOf({ node }: Site): string {
	return node.kind === 'scalar' ? node.text : '';
}

function wordSite({ document, path }: Site, { index, text }: { readonly index: number; readonly text: string }): Site {
	const node: ConfigNode = { kind: 'scalar', type: 'string', text, ...(isPlaceholder(text) && { opaque: true }) };
	return { document, path: [...path, index], node, isInScript: true };
}

/** The settings in the words after a program. */
export function commandOf(component: string, words: readonly Site[]): Command {
	const { flags, others } = readCommandLine(component, words.map(textOf));
	return {
		settings: flags.flatMap(({ flag, written, value, index, isApart }): Setting[] => {
			const word = words[index];
			const isGap = isOpaque(word) || (isApart && isOpaque(words[index + 1])) || isPlaceholder(value ?? '');
			return word
				? [
						{
							flag,
							written,
							...(value !== undefined && !isGap && { text: value }),
							isWord: true,
							isInScript: word.isInScript === true,
							...(isApart && { isApart }),
							nameSite: word,
							namePart: 'value',
							site: word,
							whole: word,
						},
					]
				: [];
		}),
		others: others.flatMap(index => words[index] ?? []).filter(word => !isOpaque(word) && textOf(word) !== ''),
	};
}

/** Cached: many rules need the same lists. A node belongs to one position in one document. */
const readArguments = memoize((_node: ConfigNode, site: Site) => [
	...entriesOf(site).map(entrySetting),
	...itemSites(site).flatMap(itemSetting),
]);

/** The arguments in a field in any format: a map, names and values, or `flag=value`. Other rules check the format. */
export function argumentsAt(site: Site | undefined): readonly Setting[] {
	return site ? readArguments(site.node, site) : [];
}

function entrySetting({ key, ...site }: Site & { readonly key: string }): Setting {
	return { flag: flagName(key), written: key, ...valueAt(site), nameSite: site, namePart: 'key', site, whole: site };
}

/** One item of a list of arguments; empty if it has no name. */
export function itemSetting(item: Site): Setting[] {
	if (item.node.kind === 'scalar') {
		const [, written = '', name = '', value] = /^(-{0,2}([^-=\s][^=\s]*))(?:=([^]*))?$/.exec(textOf(item)) ?? [];
		const place = { nameSite: item, namePart: 'value', site: item, whole: item } as const;
		return name === ''
			? []
			: [
					{
						// K3s and RKE2 add to their own value with `+=` and `-=`.
						flag: flagName(item.document.kind === 'k3s' ? name.replace(/[+-]$/, '') : name),
						written,
						...(scalarOf(item) && value !== undefined && !isPlaceholder(value) && { text: value }),
						isWord: true,
						...place,
					},
				];
	}
	const nameSite = scalarOf(fieldAt(item, 'name'));
	const value = fieldAt(item, 'value');
	const about = { nameSite, namePart: 'value', site: value ?? nameSite, whole: item } as const;
	return nameSite
		? [
				{
					flag: flagName(nameSite.text),
					written: nameSite.text,
					...valueAt(value),
					...about,
					nameSite,
					site: value ?? nameSite,
				},
			]
		: [];
}

/** A field of a configuration file, with its value as the flag would have it. */
export function fieldSetting(flag: string, written: string, site: Site): Setting {
	const pairs = entriesOf(site).map(({ key, node }) => `${key}=${node.kind === 'scalar' ? valueOfField(node) : ''}`);
	const items = itemSites(site).map(({ node }) => (node.kind === 'scalar' && !node.opaque ? node.text : ''));
	const hasMaps = itemSites(site).some(({ node }) => node.kind === 'map');
	const text =
		scalarOf(site)?.text ?? (pairs.length + items.length > 0 && !hasMaps ? [...pairs, ...items].join(',') : undefined);
	const place = { nameSite: site, namePart: 'key', site, whole: site } as const;
	return { flag, written, ...(text !== undefined && { text }), isField: true, ...place };
}

/** Whether a value starts and ends with the same quote. */
export function isQuoted(text: string | undefined): boolean {
	return /^(["'])[^]*\1$/.test(text ?? '');
}

/** The components treat `_` like `-`. */
function flagName(written: string): string {
	return written.replaceAll('_', '-');
}

/** The text of a field after decoding: `yes` is `true`. */
export function valueOfField({ type, text }: ConfigScalar): string {
	return type === 'bool' ? String(isTrue(text)) : text;
}

function valueAt(site: Site | undefined): { readonly text?: string } {
	if (site?.node.kind === 'list') {
		return { text: itemSites(site).map(textOf).join(',') };
	}
	// Ansible converts `yes` to a boolean before it writes the flag.
	if (site?.document.kind === 'kubespray' && site.node.kind === 'scalar' && site.node.type === 'bool') {
		return { text: valueOfField(site.node) };
	}
	return !site ? { text: '' } : isOpaque(site) || site.node.kind === 'map' ? {} : { text: textOf(site) };
}
