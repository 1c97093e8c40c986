import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { fieldsOf, rootOf, type Site } from '../analysis/config-tree.ts';
import { containerdDocumentOf } from '../parse/kinds/containerd.ts';
import type { Range, SourceFile } from '../parse/source.ts';
import { parseToml } from '../parse/toml.ts';
import { isListShape, shapeAt } from '../schema/config-fields.ts';
import { keyPathsOf, tableName } from '../schema/runtime/containerd-fields.ts';
import { describeField } from '../schema/describe.ts';
import { shapeOfDocument } from '../schema/document-shape.ts';
import type { FieldShape, FieldShapes } from '../schema/field-shape.ts';
import { factsOfField } from '../schema/setting-facts.ts';
import { tabStop, valueCompletions, withTabStops, type Completion, type Completions } from './completion-item.ts';
import { typeWords } from './hover.ts';

/** Temporary key for the line of the cursor. */
const marker = 'qu0rumcursor';

/** Completes the tables, keys and values in the TOML files of containerd. */
export function completionsInToml(source: SourceFile, offset: number): Completions | undefined {
	const { text } = source;
	const start = text.slice(0, offset).lastIndexOf('\n') + 1;
	const before = text.slice(start, offset);
	const after = /^[^\r\n]*/.exec(text.slice(offset))?.[0] ?? '';
	const table = before.length > 1000 ? undefined : tableAt(source, { start, end: offset + after.length });
	const around = (typed: string, rest: RegExp): Range => ({
		start: offset - typed.length,
		end: offset + (rest.exec(after)?.[0].length ?? 0),
	});
	if (!table) {
		return undefined;
	}
	const [, header] = /^\s*\[([^[\]#]*)$/.exec(before) ?? [];
	if (header !== undefined) {
		return { range: around(header, /^[^\]#]*\]?/), items: tablesOf(table) };
	}
	const [, word] = /^\s*([\w-]*)$/.exec(before) ?? [];
	if (word !== undefined) {
		return { range: around(word, /^[\w-]*/), items: keysOf(table, after.includes('=')) };
	}
	const [, key, opening = '', typed = ''] =
		/^\s*([\w-]+)\s*=\s*(\[(?:[^\]#]*,)?\s*)?(["']?[\w./:-]*)$/.exec(before) ?? [];
	return key === undefined
		? undefined
		: { range: around(typed, /^[\w./:-]*["']?/), items: valuesOf(table, key, opening !== '') };
}

/** The table that contains a line. If other lines are not valid either, only the version and the last header are read. */
function tableAt({ path, text }: SourceFile, line: Range): Site | undefined {
	const above = text.slice(0, line.start);
	const version = /^version[ \t]*=[ \t]*\d+/m.exec(text)?.[0] ?? '';
	const header = above.split('\n').findLast(each => /^\s*\[[^,]*\]\s*(?:#.*)?$/.test(each.trimEnd())) ?? '';
	for (const candidate of [`${above}${marker} = 0${text.slice(line.end)}`, `${version}\n${header}\n${marker} = 0`]) {
		try {
			const found = holderOf(rootOf(containerdDocumentOf({ path, text }, parseToml(candidate).root)));
			if (found) {
				return found;
			}
		} catch (error) {
			// A text beyond the limits of the parser gets the second attempt.
			if (!(error instanceof ExpectedError)) {
				throw error;
			}
		}
	}
	return undefined;
}

function holderOf(site: Site): Site | undefined {
	const fields = fieldsOf(site);
	return fields.some(({ key }) => key === marker) ? site : fields.map(holderOf).find(each => each !== undefined);
}

function isTable(shape: FieldShape | undefined): shape is FieldShapes {
	return typeof shape === 'object' && !isListShape(shape);
}

function documentation({ document }: Site, path: Site['path']): Pick<Completion, 'documentation'> {
	const described = describeField(document.kind, document.apiVersion, path);
	return described ? { documentation: t(described.description) } : {};
}

/** Proposed names of the tables that the user names, by the table above. */
const examples: Readonly<Record<string, string>> = { runtimes: 'runc', host: 'https://mirror.example.com' };

/** The tables that can have keys with values. */
function tablesOf(site: Site): Completion[] {
	const shape = shapeOfDocument(site.document) ?? 'any';
	return keyPathsOf(shape).flatMap(path => {
		const inner = shapeAt(shape, path);
		if (!isTable(inner) || Object.entries(inner).every(([key, each]) => key === '*' || isTable(each))) {
			return [];
		}
		const steps = path.map((step, index) =>
			step === '*'
				? tabStop(1, tableName([examples[path[index - 1] ?? ''] ?? 'registry.example.com']))
				: tableName([step]),
		);
		const forms = withTabStops(`${steps.join('.')}]`);
		return [
			{ label: forms.insert.slice(0, -1), kind: 'field' as const, ...forms, detail: '', ...documentation(site, path) },
		];
	});
}

/** The keys with values that the table does not have yet. */
function keysOf(table: Site, hasValue: boolean): Completion[] {
	const shape = shapeAt(shapeOfDocument(table.document), table.path);
	const present = new Set(fieldsOf(table).map(({ key }) => key));
	return Object.entries(isTable(shape) ? shape : {})
		.filter(([key, inner]) => key !== '*' && !present.has(key) && !isTable(inner))
		.map(([key, inner]) => ({
			label: key,
			kind: 'field',
			insert: hasValue ? key : `${key} = `,
			detail: typeWords(typeof inner === 'string' ? inner : 'list'),
			...documentation(table, [...table.path, key]),
			asksForMore: !hasValue && valuesOf(table, key, false).length > 0,
		}));
}

function valuesOf({ document, path }: Site, key: string, isInArray: boolean): Completion[] {
	const shape = shapeAt(shapeOfDocument(document), [...path, key]);
	const { values = [], default: usual } = factsOfField(document.kind, document.apiVersion, [...path, key]);
	return valueCompletions(shape === 'bool' ? ['true', 'false'] : values, usual).map(item => {
		const written = shape === 'bool' || shape === 'int' ? item.label : JSON.stringify(item.label);
		const label = Array.isArray(shape) && !isInArray ? `[${written}]` : written;
		return { ...item, label, insert: label };
	});
}
