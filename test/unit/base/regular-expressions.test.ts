import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { createContext, Script } from 'node:vm';
import ts from 'typescript';

const src = resolve(import.meta.dirname, '../../../src');
/** At this length, quadratic time takes about 10 ms, and linear time 0.01 ms. */
const length = 4000;
const slowMs = 2.5;

/** A separate context, because only there an endless match can be interrupted. */
const context = createContext({});
const match = new Script('pattern.global ? text.replace(pattern, "") : pattern.exec(text)');

/** Processor time of the fastest attempt, because the machine may be busy; infinite if none finishes in time. */
function millisecondsOf(pattern: RegExp, text: string): number {
	Object.assign(context, { pattern, text });
	let best = Infinity;
	for (let attempt = 0; attempt < 5 && best > slowMs; attempt++) {
		const began = process.cpuUsage();
		try {
			match.runInContext(context, { timeout: 100 });
			const { user, system } = process.cpuUsage(began);
			best = Math.min(best, (user + system) / 1000);
		} catch (error) {
			assert.equal(Object(error).code, 'ERR_SCRIPT_EXECUTION_TIMEOUT');
		}
	}
	return best;
}

/** Whether doubling the text takes much more than twice the time. */
function isSlowOn(pattern: RegExp, start: string, unit: string): boolean {
	const textOf = (size: number) => `${start}${unit.repeat(size / unit.length)}\u0001!`;
	const time = millisecondsOf(pattern, textOf(length));
	return time > slowMs && (time === Infinity || millisecondsOf(pattern, textOf(2 * length)) > 3 * time);
}

/** A repeated text that the pattern matches slowly: common characters and those of the pattern, also after its first word. */
function slowText({ source, flags }: RegExp): string | undefined {
	if (!/[*+]|\{\d+,/.test(source)) {
		return undefined;
	}
	const pattern = new RegExp(source, flags.replace('y', ''));
	const own = (source.replace(/\\[a-zA-Z]/g, '').match(/[\w :"'/=.,@<>[\]{}()#|-]/g) ?? []).slice(0, 14);
	const common = [
		' ',
		'\n',
		'\t',
		'\r',
		'\u2028',
		'a',
		'0',
		'/',
		'.',
		'-',
		'"',
		'\\',
		'=',
		'a ',
		'a.',
		'a/',
		'a:',
		'"a',
		'- ',
		'\n ',
	];
	const starts = new Set(['', /[A-Za-z:=" -]{2,}/.exec(source)?.[0] ?? '']);
	for (const unit of new Set([...common, ...own])) {
		for (const start of starts) {
			// The speed of a shared core can change between two lengths, but not each time.
			if ([1, 2, 3].every(() => isSlowOn(pattern, start, unit))) {
				return `${start}${unit}${unit}…`;
			}
		}
	}
	return undefined;
}

/** The regular expression literals of a file with their positions. */
function* literalsOf(path: string, text: string): Generator<readonly [place: string, pattern: RegExp]> {
	const file = ts.createSourceFile(path, text, ts.ScriptTarget.Latest);
	const nodes: ts.Node[] = [file];
	for (let node = nodes.pop(); node; node = nodes.pop()) {
		if (ts.isRegularExpressionLiteral(node)) {
			const end = node.text.lastIndexOf('/');
			const { line } = file.getLineAndCharacterOfPosition(node.end);
			yield [`${path}:${line + 1}`, new RegExp(node.text.slice(1, end), node.text.slice(end + 1))];
		}
		ts.forEachChild(node, child => void nodes.push(child));
	}
}

/** Expressions that a module constructs while it is loaded. */
async function builtBy(path: string): Promise<readonly (readonly [place: string, pattern: RegExp])[]> {
	const built: (readonly [string, RegExp])[] = [];
	const original = globalThis.RegExp;
	globalThis.RegExp = new Proxy(original, {
		construct(target, args: ConstructorParameters<typeof RegExp>) {
			const pattern = new target(...args);
			built.push([path, pattern]);
			return pattern;
		},
	});
	try {
		await import(`${pathToFileURL(join(src, path)).href}?built`);
	} finally {
		globalThis.RegExp = original;
	}
	return built;
}

describe('Regular expressions @ci', () => {
	it('run in linear time', async function () {
		this.timeout(400_000);
		const patterns = new Map<string, readonly [place: string, pattern: RegExp]>();
		for (const path of readdirSync(src, { recursive: true, encoding: 'utf8' }).filter(each => each.endsWith('.ts'))) {
			const text = readFileSync(join(src, path), 'utf8');
			// Skips files without literals, because parsing takes most of the time.
			const literals = /(?:[(,=:?&|![{>;]|return)\s*\/[^/*]/.test(text) ? literalsOf(path, text) : [];
			const built = /^(?:const|export const) .*new RegExp|^\s+new RegExp/m.test(text) && !path.startsWith('vscode');
			for (const each of [...literals, ...(built ? await builtBy(path) : [])]) {
				patterns.set(String(each[1]), each);
			}
		}
		assert.ok(patterns.size > 400, `${patterns.size} found`);
		const slow = [...patterns.values()].flatMap(([place, pattern]) => {
			const text = slowText(pattern);
			return text === undefined ? [] : [`${place} ${String(pattern)} on ${JSON.stringify(text)}`];
		});
		assert.deepEqual(slow, []);
	});

	it('are detected if they take quadratic time', () => {
		assert.ok(slowText(/\s+$/));
		assert.ok(slowText(/(?:a|a)+b/));
		assert.equal(slowText(/^\s+/), undefined);
	});
});
