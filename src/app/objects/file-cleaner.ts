import { lineCleaner, removed } from '../../base/secrets.ts';
import { maskCommand, wordMasker } from '../../host/mask/mask-command.ts';
import { maskFile } from '../../host/mask/mask-state.ts';
import { readHostFile } from '../../saved/evidence/saved-files.ts';
import type { SavedFile } from '../../saved/saved.ts';

/** Gets each line of a file in turn. The result for a line that is not shown is not redacted. */
export type FileCleaner = (line: string, isShown: boolean) => string;

/** `files` are the files of machines in it, which keep only known values, as when they are read on a node. */
export async function createFileCleaner(files: readonly SavedFile[], signal: AbortSignal): Promise<FileCleaner> {
	const parts: { start: number; lines: string[]; masked: string[]; done: number }[] = [];
	for (const file of files) {
		const read = await readHostFile(file, signal);
		if (read) {
			parts.push({
				start: file.origin.line,
				lines: read.text.split('\n'),
				masked: maskFile(read).split('\n'),
				done: 0,
			});
		}
	}
	const [cleanField, cleanLine] = [createFieldCleaner(), lineCleaner()];
	let number = 0;
	return (line, isShown) => {
		number++;
		// In a transcript, a file follows its prompt.
		const part = parts.find(({ start, lines, done }) => number >= start && lines[done] === line);
		const rest = cleanField(line);
		const text = part ? (part.masked[part.done++] ?? removed) : rest;
		return isShown ? cleanLine(text) : text;
	};
}

/** The indentation, the key and the value of a line of YAML, of indented JSON or of `kubectl describe`. */
const fieldLine = /^(\s*(?:- )*)(?:"?([\w./-]{1,300})"?:(?:\s+|$))?/;
/** Users choose the keys in these, so a secret can have any name. */
const freeMap = /^(?:(?:string|binary)?[dD]ata|Environment|staticPodURLHeader|volumeAttributes)$/;
const pairList = /^(?:env|extraEnvs|httpHeaders)$/;
const commandList = /^(?:command|args)$/i;
const withoutValue = /^(?:[|>][+-]?|[[\]{},]*|<none>|null,?)\s*$/;

interface OpenField {
	readonly indent: number;
	readonly key: string;
	readonly maskWord?: (word: string) => string;
}

/** Removes the data of Secrets and ConfigMaps, the values of variables and headers, and unknown arguments. */
function createFieldCleaner(): (line: string) => string {
	let open: OpenField[] = [];
	return line => {
		const [start = '', { length: indent } = '', key] = fieldLine.exec(line) ?? [];
		if (line.trim() === '') {
			return line;
		}
		open = open.filter(field => field.indent < indent);
		const parent = open.at(-1);
		const text = line.slice(indent);
		const hide = (from: number): string => (withoutValue.test(line.slice(from)) ? line : line.slice(0, from) + removed);
		const isOfPair = (field: string | undefined, list: OpenField | undefined): boolean =>
			field === 'value' && pairList.test(list?.key ?? '');
		// The lines of a long value are no fields.
		if (parent?.maskWord) {
			return line.slice(0, indent) + maskArguments(text, parent.maskWord);
		}
		if (freeMap.test(open.at(-2)?.key ?? '') || isOfPair(parent?.key, open.at(-2))) {
			return hide(indent);
		}
		const isInMap = freeMap.test(parent?.key ?? '');
		if (key === undefined) {
			return isInMap ? hide(indent) : line;
		}
		open.push({ indent, key, ...(!isInMap && commandList.test(key) && { maskWord: wordMasker('') }) });
		const isHidden = isInMap || isOfPair(key, parent) || [freeMap, pairList, commandList].some(each => each.test(key));
		return isHidden ? hide(start.length) : line;
	};
}

function maskArguments(text: string, maskWord: (word: string) => string): string {
	const comma = /["\]],$/.test(text) ? ',' : '';
	return withoutValue.test(text) ? text : maskCommand(text.slice(0, text.length - comma.length), '', maskWord) + comma;
}
