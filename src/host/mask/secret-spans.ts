import { valueAt, type Span } from '../../base/secret-forms/value-span.ts';
import { isSecretName, removed, withoutSecretsInFile } from '../../base/secrets.ts';
import { writtenScalars, type WrittenScalar } from '../../config/parse/yaml/yaml-scalars.ts';

/** Where a configuration file has secrets, in the order of the text. No span has a line break or the indentation of a line. */
export function findSecretSpans(path: string, text: string): Span[] {
	const scalars = /\.(?:ya?ml|json)$/i.test(path) ? scalarsOf(text) : undefined;
	const spans = [...removedSpans(text), ...(scalars ? namedScalars(text, scalars) : assignedValues(text))];
	const isSecret = new Uint8Array(text.length);
	for (const [start, end] of spans) {
		if (!harmless.test(text.slice(start, end))) {
			isSecret.fill(1, start, end);
		}
	}
	for (const [start, end] of scalars ? syntaxOf(text, scalars) : []) {
		isSecret.fill(0, start, end);
	}
	return [...runsOf(isSecret)].flatMap(span => linesOf(text, span));
}

/** A reference to a variable, or the mask itself. */
const harmless = /^(?:\$\([A-Z_][A-Z\d_]*\)|\$\{[A-Z_][A-Z\d_]*\}|\(removed\))$/;

function scalarsOf(text: string): WrittenScalar[] | undefined {
	try {
		return writtenScalars(text);
	} catch {
		// The file exceeds a limit of the parser, so it is read as lines.
		return undefined;
	}
}

/** What is missing in the text without secrets. */
function removedSpans(text: string): Span[] {
	const [first = '', ...kept] = withoutSecretsInFile(text).split(removed);
	const spans: Span[] = [];
	let start = first.length;
	for (const [index, part] of kept.entries()) {
		const end = index === kept.length - 1 ? text.length - part.length : text.indexOf(part, start + 1);
		if (end < start) {
			return [...spans, [start, text.length]];
		}
		spans.push([start, end]);
		start = end + part.length;
	}
	return spans;
}

/** The whole value of a field, variable or flag with the name of a secret. In a message, it would end at a quote or a space. */
function namedScalars(text: string, scalars: readonly WrittenScalar[]): Span[] {
	return scalars.flatMap((scalar): Span[] => {
		const [start, end] = contentOf(text, scalar);
		const key = scalar.path.at(-1) ?? '';
		const [assignment = '', flag = ''] = /^-{0,2}([\w.-]{1,100})=(?!.* -)/.exec(text.slice(start, end)) ?? [];
		const isNamed = isSecretName(key === 'value' ? scalar.field('name') : key);
		const from = isNamed ? start : start + assignment.length;
		return !scalar.isKey && (isNamed || isSecretName(flag)) && valueAt(text, from) ? [[from, end]] : [];
	});
}

/** Without its quotes, or the header of its block. */
function contentOf(text: string, { start, end, style }: WrittenScalar): Span {
	if (style === 'block') {
		return [start + (/^\S*/.exec(text.slice(start, end))?.[0].length ?? 0), end];
	}
	return style === 'quoted' ? [start + 1, end - 1] : [start, end];
}

/** All but values and comments. The file stays valid if these are shown. */
function syntaxOf(text: string, scalars: readonly WrittenScalar[]): Span[] {
	// A colon in a secret can make a key of it.
	const values = scalars.filter(
		({ isKey, start, end }) => !isKey || !/^["']?[a-zA-Z]+["']?$/.test(text.slice(start, end)),
	);
	const contents = values.map(scalar => contentOf(text, scalar));
	return [...contents, [text.length]].flatMap(([next = 0], index) => {
		const from = contents[index - 1]?.[1] ?? 0;
		const parts = [...text.slice(from, next).matchAll(/#.*|[^#]+/g)].filter(([part]) => !part.startsWith('#'));
		return parts.map(({ 0: part, index: at }): Span => [from + at, from + at + part.length]);
	});
}

const assignments = [
	// Quotes can enclose several lines in TOML and in environment files.
	/(?<![\w.-])([\w.-]{1,100}) ?= ?(?:"""([^]{0,8000}?)"""|'''([^]{0,8000}?)'''|"((?:\\[^]|[^"\\]){0,8000})"|'([^']{0,8000})')/dg,
	// systemd has the name inside the quotes.
	/"(\w{1,100})=((?:\\[^]|[^"\\]){0,8000})"/dg,
	/^[ \t#]{0,80}(?:export |Environment=)?(\w{1,100})=([^\s"']\S*)/dgm,
	// YAML that cannot be parsed, which is a usual reason to edit a file.
	/^[ \t-]{0,80}--(\w[\w.-]{0,100})=(\S*[^\s\\])/dgm,
	/^[ \t-]{0,80}(\w[\w.-]{0,100}):[^\S\r\n]{1,8}["']?([^\s"'|>{[].*?)["']?\r?$/dgm,
	/\bname:\s{1,8}["']?([\w.-]{1,100})["']?\s{1,80}value:[^\S\r\n]{1,8}["']?([^\s"'|>].*?)["']?\r?$/dgm,
	/(?<=- )(?=value:.*\r?\n\s{1,80}name:\s{1,8}["']?([\w.-]{1,100}))value:[^\S\r\n]{1,8}["']?([^\s"'|>].*?)["']?\r?$/dgm,
];

/** `namedScalars` for other files. */
function assignedValues(text: string): Span[] {
	return assignments
		.flatMap(pattern => [...text.matchAll(pattern)])
		.flatMap(({ 1: name = '', indices }) => {
			const value = indices?.slice(2).find(Boolean);
			return value && isSecretName(name.replace(/^--?/, '')) && valueAt(text, value[0]) ? [value] : [];
		});
}

function* runsOf(marks: Uint8Array): Generator<Span> {
	for (let start = marks.indexOf(1); start >= 0;) {
		const next = marks.indexOf(0, start);
		const end = next < 0 ? marks.length : next;
		yield [start, end];
		start = marks.indexOf(1, end);
	}
}

/** The backslash that continues a line is not a part of the secret. */
function linesOf(text: string, [start, end]: Span): Span[] {
	return [...text.slice(start, end).matchAll(/\S[^\r\n]*/g)].flatMap(({ 0: line, index }): Span[] => {
		const from = start + index;
		const isContinued = line.endsWith('\\') && from + line.length < end;
		const { length } = (isContinued ? line.slice(0, -1) : line).trimEnd();
		return length > 0 ? [[from, from + length]] : [];
	});
}
