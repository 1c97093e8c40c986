import { programOf } from '../../base/shell/shell-words.ts';
import { writtenScalars, type WrittenScalar } from '../../config/parse/yaml/yaml-scalars.ts';
import { isHealthPage, isPodField, type FieldPath } from './listed-fields.ts';
import { flagIn, flagValue, isTrivial, knownPrograms, listedValue, masked } from './listed.ts';
import { maskCommand, maskComment, maskedLines, variableValue, wordMasker } from './mask-command.ts';

/** Gets a value as it is written, without quotes. Returns what is kept of it. */
export type ValueRule = (value: string, path: FieldPath, sibling: WrittenScalar['field']) => string;

export function listedFields(isListed: (path: FieldPath) => boolean): ValueRule {
	return (value, path) => (isListed(path) ? listedValue(value) : isTrivial(value) ? value : masked);
}

export const distributionRule: ValueRule = (value, [key = '', ...rest]) =>
	flagValue('k3s', rest.length === 0 ? key.replace(/\+$/, '') : '', value);

export function podRule(): ValueRule {
	const others = listedFields(isPodField);
	const commands = new Map<unknown, (word: string) => string>();
	return (value, path, sibling) => {
		const [, field] = /^spec\.(?:initC|c)ontainers\.(.+)$/.exec(path.join('.')) ?? [];
		if (field === 'env.value') {
			return variableValue(sibling('name'), value);
		}
		if (field?.endsWith('Probe.httpGet.path')) {
			return isHealthPage(value) ? listedValue(value) : masked;
		}
		if (field !== 'command' && field !== 'args') {
			return others(value, path, sibling);
		}
		const first = sibling('command');
		const program = [programOf(first), sibling('name')].find(each => knownPrograms.includes(each)) ?? '';
		const maskWord = commands.get(sibling) ?? wordMasker(program);
		commands.set(sibling, maskWord);
		if (value === first && /^[\w./-]+$/.test(value)) {
			return value;
		}
		return /\s/.test(value) && flagIn(program, value) === undefined ? maskCommand(value, program) : maskWord(value);
	};
}

/** YAML with the same lines and structure, and only the values that the rule keeps. Undefined if it is not valid. */
export function maskYaml(text: string, rule: ValueRule): string | undefined {
	const scalars = writtenScalars(text);
	if (!scalars) {
		return undefined;
	}
	const maskGap = gapMasker();
	const parts = scalars.map(({ start, end, style, isKey, path, field }, index) => {
		// A colon makes a key of a word in a command.
		const isName = isKey && !/^(?:command|args)$/.test(path.at(-1) ?? '');
		const change = (value: string): string => (isName ? maskKey(value) : rule(value, path, field));
		return maskGap(text.slice(scalars[index - 1]?.end, start)) + maskScalar(style, text.slice(start, end), change);
	});
	return parts.join('') + maskGap(text.slice(scalars.at(-1)?.end));
}

function maskKey(name: string): string {
	return /^(?:[\w./+-]{1,100}|<<)$/.test(name) ? name : masked;
}

function maskScalar(style: WrittenScalar['style'], written: string, change: (value: string) => string): string {
	const isBlock = style === 'block';
	const quote = style === 'quoted' ? written.charAt(0) : '';
	const start = isBlock ? (/^.*\s*/.exec(written)?.[0] ?? '') : quote;
	const value = isBlock
		? written.slice(start.length).trimEnd()
		: written.slice(quote.length, written.length - quote.length);
	const kept = change(value);
	// JSON needs the quotes.
	if (kept === masked && !isBlock && quote === '' && /^[\d.e+-]+$/.test(value)) {
		return `"${masked}"`;
	}
	const lost = value.split('\n').length - kept.split('\n').length;
	const end = written.slice(start.length + value.length);
	return start.replace(/#.*/, maskComment) + (lost === 0 ? kept : maskedLines(value)) + end;
}

/** Between scalars are punctuation, comments, tags and anchors. A password without quotes can look like the last two. */
function gapMasker(): (gap: string) => string {
	const anchors = new Map<string, number>();
	return gap =>
		gap.replace(/#.*|[&*!][^\s,[\]{}]+/g, token => {
			if (token.startsWith('#')) {
				return maskComment(token);
			}
			if (token.startsWith('!')) {
				return /^!!(?:str|int|float|bool|null|binary|map|seq)$/.test(token) ? token : `!${masked}`;
			}
			const number = anchors.get(token.slice(1)) ?? anchors.size + 1;
			anchors.set(token.slice(1), number);
			return `${token.charAt(0)}anchor${number}`;
		});
}
