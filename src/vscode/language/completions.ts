import {
	CompletionItem,
	CompletionItemKind,
	CompletionItemTag,
	CompletionList,
	MarkdownString,
	Range,
	SnippetString,
	type CompletionItemProvider,
	type Position,
	type TextDocument,
} from 'vscode';
import type { Completion } from '../../config/editor/completion-item.ts';
import { targetsOf } from './file-targets.ts';
import { isOurs } from './ours.ts';
import type { YamlExtension } from './yaml-extension.ts';

const kinds: Readonly<Record<Completion['kind'], CompletionItemKind>> = {
	field: CompletionItemKind.Property,
	flag: CompletionItemKind.Constant,
	value: CompletionItemKind.Value,
	skeleton: CompletionItemKind.Snippet,
};

/** Completes fields, flags, and their values, by kind and version. */
export class Completions implements CompletionItemProvider {
	static readonly triggers = [' ', '-', '=', '"', '/', ','];
	readonly #yaml: YamlExtension;

	constructor(yaml: YamlExtension) {
		this.#yaml = yaml;
	}

	async provideCompletionItems(document: TextDocument, position: Position): Promise<CompletionList | undefined> {
		// A new YAML file may not be recognizable yet.
		if (document.languageId !== 'yaml' && !isOurs(document) && !isNew(document)) {
			return undefined;
		}
		const { completionsAt } = await import('../../config/editor/completion.ts');
		const source = { path: document.uri.toString(), text: document.getText() };
		const found = completionsAt(source, document.offsetAt(position), targetsOf(document.uri));
		if (!found || (found.areOfFields && this.#yaml.provides('completion', document))) {
			return undefined;
		}
		const range = new Range(document.positionAt(found.range.start), document.positionAt(found.range.end));
		return new CompletionList(
			found.items.map((item, index) => itemOf(item, range, index)),
			found.isIncomplete,
		);
	}
}

/** An empty file in another language, or one with only the start of "kubeadm". Notes can start with "etcd" or "cluster". */
function isNew(document: TextDocument): boolean {
	return (
		!document.languageId.startsWith('json') &&
		document.lineCount < 5 &&
		/^(?:kubea\w*)?$/i.test(document.getText().trim())
	);
}

function itemOf(completion: Completion, range: Range, index: number): CompletionItem {
	const { label, kind, insert, snippet, detail, documentation, isDeprecated, asksForMore } = completion;
	const item = new CompletionItem({ label, ...(detail !== '' && { description: detail }) }, kinds[kind]);
	item.range = range;
	item.insertText = snippet === undefined ? insert : new SnippetString(snippet);
	// New lines already contain their indentation.
	item.keepWhitespace = true;
	// In table order, deprecated items last.
	item.sortText = `${isDeprecated ? 1 : 0}${String(index).padStart(4, '0')}`;
	if (documentation !== undefined) {
		item.documentation = new MarkdownString(documentation);
	}
	if (isDeprecated) {
		item.tags = [CompletionItemTag.Deprecated];
	}
	if (asksForMore) {
		item.command = { command: 'editor.action.triggerSuggest', title: '' };
	}
	return item;
}
