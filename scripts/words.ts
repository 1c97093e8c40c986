import { globSync, readFileSync } from 'node:fs';
import ts from 'typescript';

/**
 * Extracts the sentences that users see from the sources and compares them with the translations. `node scripts/words.ts`
 * prints every key in source order, `--missing` those without a translation; `--check` fails if one is missing or unused.
 * Translations are written by hand.
 */
export const catalogPath = 'l10n/bundle.l10n.zh-cn.json';

export interface Words {
	/** Without duplicates, in source order. */
	readonly keys: ReadonlySet<string>;
	/** Sentences that cannot be translated as written. */
	readonly problems: readonly string[];
}

export function wordsOfSources(): Words {
	const files = globSync('src/**/*.ts').map(path => path.replaceAll('\\', '/'));
	return wordsOf(files.sort().map(path => ({ path, text: readFileSync(path, 'utf8') })));
}

export function wordsOf(files: readonly { readonly path: string; readonly text: string }[]): Words {
	const keys = new Set<string>();
	const problems: string[] = [];
	for (const { path, text } of files) {
		const source = ts.createSourceFile(path, text, ts.ScriptTarget.Latest, true);
		const found: Found = {
			key: text => void keys.add(text),
			problem: (node, what) => {
				const { line } = source.getLineAndCharacterOfPosition(node.getStart(source));
				problems.push(`${path}:${line + 1}: ${what}`);
			},
		};
		visit(source, found);
	}
	return { keys, problems };
}

/** Sentences in the sources that cannot be translated as written. They block `npm run check`. */
export function problemsOfWords(): readonly string[] {
	return wordsOfSources().problems;
}

/** Sentences without a Chinese translation. They block `npm run package`. */
export function problemsOfTranslation(): string[] {
	const texts = (path: string) => JSON.parse(readFileSync(path, 'utf8')) as Record<string, string>;
	const chinese = texts('package.nls.zh-cn.json');
	const untranslated = Object.keys(texts('package.nls.json')).filter(
		key => !/\p{Script=Han}/u.test(chinese[key] ?? ''),
	);
	return [
		...problemsOfCatalog(wordsOfSources().keys, catalogOf()).map(problem => `${catalogPath}: ${problem}`),
		...untranslated.map(key => `package.nls.zh-cn.json: missing: ${key}`),
	];
}

export function problemsOfCatalog(keys: ReadonlySet<string>, catalog: Readonly<Record<string, string>>): string[] {
	const isOther = ([key, words]: readonly [string, string]) => placeholdersOf(key) !== placeholdersOf(words);
	const translated = Object.entries(catalog);
	return [
		...[...keys].filter(key => !Object.hasOwn(catalog, key)).map(key => `missing: ${key}`),
		...translated.filter(([key]) => !keys.has(key)).map(([key]) => `not in the sources: ${key}`),
		...translated.filter(([, words]) => words.trim() === '').map(([key]) => `empty: ${key}`),
		...translated.filter(isOther).map(([key, words]) => `other placeholders: ${key} → ${words}`),
	];
}

/** The placeholders of a sentence in sorted order, because a translation can reorder them. */
function placeholdersOf(sentence: string): string {
	return [...new Set(sentence.match(/\{\d+\}/g))].sort().join();
}

export function catalogOf(): Record<string, string> {
	return JSON.parse(readFileSync(catalogPath, 'utf8')) as Record<string, string>;
}

interface Found {
	key(text: string): void;
	problem(node: ts.Node, what: string): void;
}

function visit(node: ts.Node, found: Found): void {
	if (ts.isCallExpression(node) && ts.isIdentifier(node.expression)) {
		if (node.expression.text === 't') {
			visitTranslation(node, found);
		} else if (node.expression.text === 'sentences') {
			node.arguments.filter(ts.isObjectLiteralExpression).forEach(table => visitTable(table, found));
		} else if (remedyMakers.includes(node.expression.text)) {
			remedyTexts(node).forEach(({ text }) => found.key(text));
		} else if (
			['cause', 'manualCause', 'causeOf', 'check', 'configCheck', 'hostCheck'].includes(node.expression.text)
		) {
			node.arguments.filter(ts.isObjectLiteralExpression).forEach(value => visitCheck(value, found));
		}
	}
	if (ts.isPropertyAssignment(node) && isOfLogRule(node) && ts.isStringLiteralLike(node.initializer)) {
		found.key(node.initializer.text);
	}
	const bare = bareSentence(node);
	if (bare) {
		found.problem(bare, `not through t(): ${bare.getText()}`);
	}
	ts.forEachChild(node, child => visit(child, found));
}

/** Their arguments are remedies. */
export const remedyMakers = [
	'byInstallation',
	'composed',
	'discarding',
	'overwriting',
	'onlyIf',
	'unlessManaged',
	'withKubeadm',
	'onNode',
	'onControlPlane',
	'inManifest',
	'freeSpace',
	'promote',
];

/** The parts or variants of a remedy that are plain texts. */
function remedyTexts(call: ts.CallExpression): ts.StringLiteralLike[] {
	return call.arguments
		.flatMap(each =>
			ts.isObjectLiteralExpression(each)
				? each.properties.filter(ts.isPropertyAssignment).map(({ initializer }) => initializer)
				: each,
		)
		.filter(ts.isStringLiteralLike)
		.filter(({ text }) => text !== '');
}

/** The sentences of a row in a table of `src/logs`, or of a rule with an ID anywhere. */
function isOfLogRule({ name, parent }: ts.PropertyAssignment): boolean {
	const names = parent.properties.map(property => property.name?.getText());
	const isRow =
		parent.getSourceFile().fileName.startsWith('src/logs/') || (names.includes('id') && names.includes('because'));
	return isRow && ['title', 'because', 'remedy'].includes(name.getText());
}

function visitTranslation(call: ts.CallExpression, found: Found): void {
	const [sentence] = call.arguments;
	if (sentence && ts.isStringLiteralLike(sentence)) {
		found.key(sentence.text);
	} else if (!sentence || !isOfCheck(sentence)) {
		found.problem(call, `t() takes a literal or the words of a check: ${call.getText()}`);
	}
	if (!ts.findAncestor(call, runsLater)) {
		found.problem(call, `t() at import, before the language is known: ${call.getText()}`);
	}
}

/** A function or a class member initializer. */
function runsLater(node: ts.Node): boolean {
	return (
		ts.isFunctionLike(node) ||
		(ts.isPropertyDeclaration(node) && (ts.getCombinedModifierFlags(node) & ts.ModifierFlags.Static) === 0)
	);
}

/** Texts of a check, such as `check.title` or `titles.get(id) ?? id`; their literals are found in the check. */
function isOfCheck(node: ts.Expression): boolean {
	if (ts.isBinaryExpression(node) && node.operatorToken.kind === ts.SyntaxKind.QuestionQuestionToken) {
		return isOfCheck(node.left);
	}
	if (ts.isCallExpression(node) && ts.isPropertyAccessExpression(node.expression)) {
		return node.expression.name.text === 'get' && /\btitles$/.test(node.expression.expression.getText());
	}
	return ts.isPropertyAccessExpression(node) && wordsOfCheck.has(node.name.text);
}

const wordsOfCheck = new Set(['title', 'remedy', 'description', 'source', 'because']);

/** A table of `sentences`: every value is one. */
function visitTable(table: ts.ObjectLiteralExpression, found: Found): void {
	for (const property of table.properties) {
		if (ts.isPropertyAssignment(property) && ts.isStringLiteralLike(property.initializer)) {
			found.key(property.initializer.text);
		} else {
			found.problem(property, `a table of sentences holds literals: ${property.getText()}`);
		}
	}
}

/** The texts of a check and its parameters; `run` uses t(). */
function visitCheck(value: ts.ObjectLiteralExpression, found: Found): void {
	for (const property of value.properties.filter(ts.isPropertyAssignment)) {
		const { name, initializer } = property;
		if (ts.isObjectLiteralExpression(initializer)) {
			visitCheck(initializer, found);
		} else if (wordsOfCheck.has(name.getText())) {
			if (ts.isStringLiteralLike(initializer)) {
				found.key(initializer.text);
			} else if (
				name.getText() !== 'remedy' ||
				ts.isTemplateExpression(initializer) ||
				ts.isBinaryExpression(initializer)
			) {
				found.problem(initializer, `the words of a check are literals: ${property.getText()}`);
			}
		}
	}
}

const shownProperties = new Set([
	'title',
	'prompt',
	'placeHolder',
	'label',
	'detail',
	'tooltip',
	'message',
	'openLabel',
]);

/** A literal that is shown without t(): an argument of a message box, error, or option, or a text in the editor. */
function bareSentence(node: ts.Node): ts.Node | undefined {
	if (ts.isCallExpression(node) && ts.isPropertyAccessExpression(node.expression)) {
		const name = node.expression.name.text;
		return /^(show(Information|Warning|Error)Message|option|description)$/.test(name)
			? node.arguments.find(isSentence)
			: undefined;
	}
	if (ts.isNewExpression(node) && /^(ExpectedError|InvalidArgumentError|Option)$/.test(node.expression.getText())) {
		return node.arguments?.find(isSentence);
	}
	if (ts.isPropertyAssignment(node) && /\/(vscode|cli)\//.test(node.getSourceFile().fileName)) {
		return shownProperties.has(node.name.getText()) && isSentence(node.initializer) ? node.initializer : undefined;
	}
	return undefined;
}

/** Contains a translatable word, unlike a flag such as `--output <file>` or the name of a format. */
function isSentence(node: ts.Node): boolean {
	if (!ts.isStringLiteralLike(node) && !ts.isTemplateExpression(node)) {
		return false;
	}
	const text = node.getText().replace(/^.|.$|\$\{[^}]*\}/g, '');
	return (
		/[a-z]{2}/i.test(text) && !/^((?:-[a-z], )?--.*|Markdown|HTML|SARIF [\d.]+|(etcd-diagnosis )?JSON)$/.test(text)
	);
}

if (import.meta.main) {
	if (process.argv.includes('--check')) {
		const problems = [...problemsOfWords(), ...problemsOfTranslation()];
		process.stderr.write(problems.map(problem => `${problem}\n`).join(''));
		process.exitCode = problems.length === 0 ? 0 : 1;
	} else {
		const { keys } = wordsOfSources();
		const catalog = process.argv.includes('--missing') ? catalogOf() : {};
		const wanted = [...keys].filter(key => !Object.hasOwn(catalog, key));
		process.stdout.write(wanted.map(key => `${JSON.stringify(key)}\n`).join(''));
	}
}
