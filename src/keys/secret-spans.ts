import { removed } from '../base/secrets.ts';
import { isObject } from '../base/shapes.ts';
import { jsonIn } from '../base/stored-format.ts';
import { decodeValue } from '../storage/format/decoded-value.ts';

export type Span = readonly [start: number, end: number];

/** The places in a stored text that `decodeValue` hides, in order. That function also reformats, so its result is compared. */
export function findSecretSpans(key: Uint8Array, text: string): Span[] {
	const { isHidden, format, text: shown } = decodeValue(key, new TextEncoder().encode(text));
	if (!isHidden) {
		return [];
	}
	const shownJson = format === 'json' || jsonIn(text) !== undefined ? jsonIn(shown) : undefined;
	return shownJson === undefined ? (align(text, shown) ?? findHiddenLines(text, shown)) : findInJson(text, shownJson);
}

/** What each placeholder of `shown` stands for. Undefined if that is not certain. */
function align(text: string, shown: string): Span[] | undefined {
	const [first = '', ...middle] = shown.split(removed);
	const last = middle.pop();
	if (last === undefined || !text.startsWith(first) || !text.endsWith(last)) {
		return undefined;
	}
	const starts: number[] = [];
	let from = first.length;
	for (const part of middle) {
		const start = text.indexOf(part, from);
		starts.push(start);
		from = start + part.length;
	}
	const spans: Span[] = [];
	let end = text.length - last.length;
	// Each part must have the same place when it is searched from the end.
	for (const [index, part] of [...middle.entries()].reverse()) {
		const start = text.lastIndexOf(part, end - part.length);
		if (start === -1 || start !== starts[index]) {
			return undefined;
		}
		spans.unshift([start + part.length, end]);
		end = start;
	}
	spans.unshift([first.length, end]);
	return spans.every(([start, stop]) => start <= stop) ? spans : undefined;
}

function findHiddenLines(text: string, shown: string): Span[] {
	const shownLines = new Set(shown.split(/[\r\n]+/));
	return [...text.matchAll(/[^\r\n]+/g)]
		.filter(([line]) => !shownLines.has(line))
		.map(({ 0: line, index }) => [index, index + line.length]);
}

const jsonToken = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]|[^\s{}[\],:"]+/g;

/** Walks the tokens of valid JSON beside the value that is shown for it. */
function findInJson(text: string, shownJson: unknown): Span[] {
	const tokens = [...text.matchAll(jsonToken)].map(({ 0: token, index }) => ({ token, start: index }));
	const spans: Span[] = [];
	let at = 0;
	const skipValue = (): void => {
		let depth = 0;
		do {
			const token = tokens[at++]?.token ?? '';
			depth += Number(token === '{' || token === '[') - Number(token === '}' || token === ']');
		} while (depth > 0 && at < tokens.length);
	};
	const walk = (shown: unknown): void => {
		const { token = '', start = 0 } = tokens[at] ?? {};
		if (token === '[' && Array.isArray(shown)) {
			at++;
			shown.forEach(walk);
			at++;
		} else if (token === '{' && isObject(shown)) {
			for (at++; at < tokens.length && tokens[at]?.token !== '}';) {
				walk(shown[String(jsonIn(tokens[at++]?.token ?? ''))]);
			}
			at++;
		} else {
			skipValue();
			const { token: lastToken = '', start: lastStart = 0 } = tokens[at - 1] ?? {};
			const stored = text.slice(start, lastStart + lastToken.length);
			if (JSON.stringify(jsonIn(stored)) !== JSON.stringify(shown)) {
				const whole: Span = token.startsWith('"') ? [1, stored.length - 1] : [0, stored.length];
				const inside = align(stored, JSON.stringify(shown ?? null)) ?? [whole];
				spans.push(...inside.map(([from, to]): Span => [start + from, start + to]));
			}
		}
	};
	walk(shownJson);
	return spans;
}
