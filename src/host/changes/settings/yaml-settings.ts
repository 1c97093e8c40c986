import { entriesOf, itemSites, rootOf, textAt, type Site } from '../../../config/analysis/config-tree.ts';
import { editsOf, parseFile, type ParsedFile } from '../../../config/parse/index.ts';
import type { YamlPath } from '../../../model/finding.ts';
import type { FixEdit } from '../../../model/fix.ts';
import { flagOfVariable } from '../../../model/flags.ts';
import { lineAt, toScalar, type Edits, type FileSetting } from './file-setting.ts';
import { readWordSettings, type EditableWord } from './word-settings.ts';

interface Reader {
	readonly file: ParsedFile;
	readonly component: string;
}

function parseYaml(path: string, text: string): ParsedFile {
	return parseFile({ path, text, isWanted: true });
}

/** The values of a file with one valid YAML document. */
export function readYamlSettings(path: string, text: string, component: string): FileSetting[] {
	const file = parseYaml(path, text);
	const [config, second] = file.configs;
	return config && !second && config.errors.length === 0 ? readSite(rootOf(config), '', { file, component }) : [];
}

export function insertField(path: string, text: string, within: YamlPath, key: string, value: string): Edits {
	const file = parseYaml(path, text);
	return edit(file, { kind: 'insert', document: path, path: within, key, value: toScalar(value) });
}

function edit(file: ParsedFile, ...edits: FixEdit[]): Edits {
	return editsOf({ title: '', edits }, file);
}

function readSite(site: Site, key: string, reader: Reader): FileSetting[] {
	// Without its quotes, the text of such a flag is a map.
	if (site.node.kind === 'scalar' || (reader.component === 'etcd' && key.endsWith('-json'))) {
		return [readField(site, key, reader)];
	}
	if (site.node.kind === 'map') {
		return entriesOf(site).flatMap(entry => readSite(entry, key === '' ? entry.key : `${key}.${entry.key}`, reader));
	}
	const items = itemSites(site);
	if (/^spec\.containers\[0\]\.(?:command|args)$/.test(key)) {
		const words = items.map(item => toEditableWord(item, reader, ''));
		return readWordSettings(reader.component, words);
	}
	// K3s and RKE2 pass these to a component, and add the dashes.
	const target = /^([\w-]+)-arg\+?$/.exec(key)?.[1];
	if (target !== undefined) {
		const words = items.map(item => toEditableWord(item, reader, '--'));
		return readWordSettings(target, words).map(each => ({ ...each, key: `${target}-arg ${each.key}` }));
	}
	return items.flatMap((item, index) => {
		const name = key === 'spec.containers' ? undefined : textAt(item, 'name');
		return readSite(item, `${key}[${name ?? index}]`, reader);
	});
}

/** Fields of etcd's file and its variables stand for flags. Those of a pod are named from its container or its spec. */
function identifyField(key: string, component: string, isPod: boolean): string {
	if (isPod) {
		const short = key.replace(/^spec\.(?:containers\[0\]\.)?/, '');
		const flag = flagOfVariable(/^env\[(\w+)\]\.value$/.exec(short)?.[1] ?? '');
		return flag === undefined ? short : `--${flag}`;
	}
	const flag = key.replace(/^client-transport-security\./, '').replace(/^peer-transport-security\./, 'peer-');
	return component === 'etcd' ? `--${flag}` : key;
}

function findLine({ path, occurrence }: Site, { file }: Reader): number {
	return lineAt(file.source.text, file.documents[0]?.find(path, 'key', occurrence).start ?? 0);
}

function readField(site: Site, key: string, reader: Reader): FileSetting {
	const { file, component } = reader;
	const { path, node, document, occurrence } = site;
	const at = { document: document.id, path };
	const own = occurrence === undefined ? {} : { occurrence };
	const within = path.slice(0, -1);
	const isPod = path[0] === 'spec' || path[0] === 'metadata' || textAt(rootOf(document), 'kind') === 'Pod';
	const isText = path.at(-3) === 'env';
	return {
		key: identifyField(key, component, isPod),
		name: String(path.findLast(step => typeof step === 'string')),
		value: node.kind === 'scalar' ? node.text : '{…}',
		line: findLine(site, reader),
		form: 'field',
		within,
		rename: to => edit(file, { kind: 'rename', ...at, ...own, to }),
		set: value => edit(file, { kind: 'set', ...at, value: isText ? value : toScalar(value) }),
		remove: () => edit(file, { kind: 'delete', ...at, ...own }),
		addAfter: (name, value) => edit(file, { kind: 'insert', ...at, path: within, key: name, value: toScalar(value) }),
	};
}

/** `dashes` are those that the word may leave out. */
function toEditableWord(site: Site, reader: Reader, dashes: string): EditableWord {
	const at = { document: site.document.id, path: site.path };
	const written = site.node.kind === 'scalar' ? site.node.text : '';
	const added = written.startsWith('-') ? '' : dashes;
	return {
		text: added + written,
		line: findLine(site, reader),
		replace: text => edit(reader.file, { kind: 'set', ...at, value: text.slice(added.length) }),
		remove: () => edit(reader.file, { kind: 'delete', ...at }),
		append: text => edit(reader.file, { kind: 'insertItem', ...at, value: text.slice(added.length) }),
	};
}
