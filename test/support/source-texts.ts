import { globSync, readFileSync } from 'node:fs';
import ts from 'typescript';
import { longTimeout } from '../../src/operations/etcdctl.ts';
import { remedyMakers } from '../../scripts/words.ts';

/** Stands for one word that is known only when the product runs. */
export const oneWord = '{0}';
/** Stands for any number of such words. */
export const anyWords = '{*}';

/** Stands for a value that is inserted without `shellCommand`. */
export const unquoted = '{?}';

export const programs = ['etcdctl', 'etcdutl', 'kubeadm', 'kubectl', 'quorum'];

export interface SourceText {
	/** File and line. */
	readonly place: string;
	readonly text: string;
	/** Whether it is translated, so that users read it as a sentence. */
	readonly isSentence: boolean;
	/** It is part of a remedy that depends on the installation, so it is judged when that is rendered. */
	readonly isVariant?: boolean;
}

export interface SourceTexts {
	readonly texts: SourceText[];
	/** Commands that are written as lists: `['kubectl', 'get', kind]`, `onHost('kubeadm', 'certs', 'renew', name)` and `etcdctl(member, 'defrag')`. */
	readonly lists: { readonly place: string; readonly words: readonly string[] }[];
}

let ofProduct: SourceTexts | undefined;

/** All strings of the product. */
export function readSourceTexts(): SourceTexts {
	if (!ofProduct) {
		const all = globSync('src/**/*.ts').map(path => textsIn(path.replaceAll('\\', '/'), readFileSync(path, 'utf8')));
		ofProduct = { texts: all.flatMap(({ texts }) => texts), lists: all.flatMap(({ lists }) => lists) };
	}
	return ofProduct;
}

export function textsIn(path: string, code: string): SourceTexts {
	const source = ts.createSourceFile(path, code, ts.ScriptTarget.Latest, true);
	const found: SourceTexts = { texts: [], lists: [] };
	const placeOf = (node: ts.Node) => `${path}:${source.getLineAndCharacterOfPosition(node.getStart()).line + 1}`;
	const visit = (node: ts.Node) => {
		const text = textOf(node);
		if (text?.includes(' ')) {
			found.texts.push({ place: placeOf(node), text, isSentence: isSentence(node), isVariant: isVariant(node) });
		}
		const words = listOf(node);
		if (words) {
			found.lists.push({ place: placeOf(node), words });
		}
		ts.forEachChild(node, visit);
	};
	visit(source);
	return found;
}

function textOf(node: ts.Node): string | undefined {
	if (ts.isTemplateExpression(node)) {
		return (
			node.head.text + node.templateSpans.map(({ expression, literal }) => markOf(expression) + literal.text).join('')
		);
	}
	if (!ts.isStringLiteralLike(node)) {
		return undefined;
	}
	const { parent, text } = node;
	const values = ts.isCallExpression(parent) && parent.expression.getText() === 't' ? parent.arguments.slice(1) : [];
	return text.replace(/\{(\d+)\}/g, (whole, index: string) => {
		const value = values[Number(index)];
		return value ? markOf(value) : whole;
	});
}

function markOf(value: ts.Expression): string {
	return /^(shellCommand|localCommand|etcdctl)\(/.test(value.getText()) ? anyWords : unquoted;
}

function isSentence({ parent }: ts.Node): boolean {
	const isCallOf = (node: ts.Node, name: string) => ts.isCallExpression(node) && node.expression.getText() === name;
	return (
		isCallOf(parent, 't') ||
		(ts.isPropertyAssignment(parent) &&
			(/^(title|remedy|description|source)$/.test(parent.name.getText()) ||
				isCallOf(parent.parent.parent, 'sentences')))
	);
}

function isVariant(node: ts.Node): boolean {
	const makes = (each: ts.Node) => ts.isCallExpression(each) && remedyMakers.includes(each.expression.getText());
	return ts.findAncestor(node, makes) !== undefined;
}

function listOf(node: ts.Node): string[] | undefined {
	const items = ts.isArrayLiteralExpression(node) ? node.elements : ts.isCallExpression(node) ? node.arguments : [];
	const [first] = items;
	if (first && ts.isStringLiteral(first) && programs.includes(first.text)) {
		const words = items.map(wordOf);
		// A list of programs is not a command.
		return words.length > 2 && !/^(etcd|kube|k3s|rke2|host|docker)/.test(words[1] ?? '') ? words : undefined;
	}
	const called = ts.isCallExpression(node) && ts.isIdentifier(node.expression) ? node.expression.text : '';
	if (!programs.includes(called)) {
		return undefined;
	}
	const words = items.flatMap(item => (ts.isArrayLiteralExpression(item) ? item.elements : item)).map(wordOf);
	// `{ ...etcdctl(member, 'snapshot', 'save'), output }` adds a word.
	if (ts.isSpreadAssignment(node.parent)) {
		words.push(oneWord);
	}
	// The arguments before the first word say where the command is sent.
	const start = words.findIndex(word => word !== oneWord && word !== anyWords);
	return start < 0 ? undefined : [called, ...words.slice(start)];
}

function wordOf(node: ts.Expression): string {
	const name = ts.isIdentifier(node) ? node.text : '';
	if (name === 'longTimeout') {
		return longTimeout;
	}
	if (ts.isSpreadElement(node) || /flag$/i.test(name)) {
		return anyWords;
	}
	return textOf(node)?.replace(/\{[*?]\}/g, oneWord) ?? oneWord;
}
