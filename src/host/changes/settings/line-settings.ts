import { splitWords, type Word } from '../../../base/shell/shell-words.ts';
import { editsInLines } from '../../../config/parse/fix/lines.ts';
import { eolOf, lineEnd, lineStart } from '../../../config/parse/fix/written.ts';
import { swallowedKey, textEntriesOf, type TextEntry } from '../../../config/parse/text-document.ts';
import type { TextField } from '../../../config/parse/text-field.ts';
import { componentOfVariable } from '../../../config/schema/read-processes.ts';
import { flagOfVariable } from '../../../model/flags.ts';
import { lineAt, type Edits, type FileSetting } from './file-setting.ts';
import { readWordSettings, type EditableWord } from './word-settings.ts';

/** The settings in the section `[Service]` of a systemd unit or drop-in. */
export function readUnitSettings(text: string, component: string): FileSetting[] {
	// A flag is an entry only if its line has lost the command before it.
	const entries = textEntriesOf(text).filter(
		({ section, key }) => section === 'Service' && key !== swallowedKey && !key.startsWith('-'),
	);
	return entries.flatMap(entry => {
		if (entry.key === 'Environment') {
			return splitWords(entry.value, entry.valueRange.start).flatMap(word => readAssignment(word, text, component));
		}
		return entry.key === 'ExecStart' ? readCommand(entry, text, component) : [readEntry(entry, text, 'directive')];
	});
}

export function readVariableSettings(text: string, component: string): FileSetting[] {
	return textEntriesOf(text).flatMap(entry => {
		const { key, value, valueRange } = entry;
		const quote = readQuote(value).length;
		return holdsArguments(key)
			? readArguments(splitWords(withoutQuotes(value), valueRange.start + quote), text, component)
			: [readEntry(entry, text, 'variable')];
	});
}

function holdsArguments(variable: string): boolean {
	return componentOfVariable(variable) !== undefined || /^(?:DAEMON_ARGS|ETCD_OPTS)$/.test(variable);
}

function readQuote(value: string): string {
	return /^(["'])[^]*\1$/.exec(value)?.[1] ?? '';
}

function withoutQuotes(value: string): string {
	return readQuote(value) === '' ? value : value.slice(1, -1);
}

function identifyVariable(name: string): string {
	const flag = flagOfVariable(name);
	return flag === undefined ? name : `--${flag}`;
}

/** `editsInLines` finds a field by its key. Each one here is alone, because a file can repeat a key. */
const site = { document: '', path: ['field'] };

function readEntry(entry: TextEntry, text: string, form: 'variable' | 'directive'): FileSetting {
	const { key, keyRange, value, valueRange } = entry;
	const fields: TextField[] = [{ key: 'field', keyRange, value: { kind: 'text', text: value, range: valueRange } }];
	const quote = form === 'variable' ? readQuote(value) : '';
	const lead = text.slice(lineStart(text, keyRange.start), keyRange.start);
	return {
		key: identifyVariable(key),
		name: key,
		value: withoutQuotes(value),
		line: lineAt(text, keyRange.start),
		form,
		rename: to => editsInLines({ kind: 'rename', ...site, to }, fields, text),
		set: to => editsInLines({ kind: 'set', ...site, value: to }, fields, text),
		remove: () => editsInLines({ kind: 'delete', ...site }, fields, text),
		addAfter: (name, to) => addLine(`${lead}${name}=${quote}${to}${quote}`, valueRange.end, text),
	};
}

function addLine(line: string, after: number, text: string): Edits {
	const at = lineEnd(text, after);
	if (/\\[ \t]*$/.test(text.slice(lineStart(text, at), at))) {
		return undefined;
	}
	// The flags of a command can have stayed behind without it.
	const continuation = /^\r?\n[ \t]*--/.test(text.slice(at)) ? ' \\' : '';
	return [{ start: at, end: at, text: eolOf(text) + line + continuation }];
}

/** The value of `ExecStart` is what comes before its first flag. */
function readCommand(entry: TextEntry, text: string, component: string): FileSetting[] {
	const words = splitWords(entry.value, entry.valueRange.start);
	const firstFlag = words.findIndex(word => word.text.startsWith('--'));
	const program = firstFlag < 0 ? words : words.slice(0, firstFlag);
	const { start } = entry.valueRange;
	const end = program.at(-1)?.end ?? start;
	const gap = program.length === 0 && words.length > 0 ? ' ' : '';
	const from = program.length === 0 ? text.indexOf('=', entry.keyRange.end) + 1 : start;
	const directive = readEntry(entry, text, 'directive');
	const addFlag = (word: string): Edits =>
		program.length > 0 && /^[\w=/.,:-]+$/.test(word) ? [{ start: end, end, text: ` ${word}` }] : undefined;
	const command: FileSetting = {
		...directive,
		addAfter: (name, to) => (name.startsWith('-') ? addFlag(`${name}=${to}`) : directive.addAfter(name, to)),
		value: program.map(word => word.text).join(' '),
		set: to => [{ start: from, end, text: to + gap }],
	};
	return [command, ...readArguments(words.slice(program.length), text, component)];
}

/** `NAME=value` after `Environment=`. */
function readAssignment(word: Word, text: string, component: string): FileSetting[] {
	const [, name, value = ''] = /^([^=]+)=([^]*)$/.exec(word.text) ?? [];
	if (name === undefined) {
		return [];
	}
	const written = text.slice(word.start, word.end);
	if (holdsArguments(name)) {
		const start = word.end - value.length - (/["']$/.test(written) ? 1 : 0);
		return text.startsWith(value, start) ? readArguments(splitWords(value, start), text, component) : [];
	}
	const editable = toEditableWord(word, text);
	const quote = readQuote(written);
	return [
		{
			key: identifyVariable(name),
			name,
			value,
			line: editable.line,
			form: 'variable',
			rename: to => editable.replace(`${to}=${value}`),
			set: to => editable.replace(`${name}=${to}`),
			remove: editable.remove,
			addAfter: (other, to) => addLine(`Environment=${quote}${other}=${to}${quote}`, word.end, text),
		},
	];
}

function readArguments(words: readonly Word[], text: string, component: string): FileSetting[] {
	const editable = words.map(word => toEditableWord(word, text));
	return readWordSettings(component, editable);
}

function toEditableWord(word: Word, text: string): EditableWord {
	const fields: TextField[] = [{ key: 'field', keyRange: word, value: { kind: 'words', words: [word] } }];
	const at = { document: '', path: ['field', 0] };
	// The first word of a variable has no space before it.
	const rest = /^[ \t]*/.exec(text.slice(word.end))?.[0].length ?? 0;
	const removeFirst = [{ start: word.start, end: word.end + rest, text: '' }];
	return {
		text: word.text,
		line: lineAt(text, word.start),
		replace: value => editsInLines({ kind: 'set', ...at, value }, fields, text),
		remove: () => editsInLines({ kind: 'delete', ...at }, fields, text) ?? removeFirst,
		append: value => editsInLines({ kind: 'insertItem', ...at, value }, fields, text),
	};
}
