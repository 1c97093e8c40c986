import {
	commands,
	CompletionItem,
	CompletionItemKind,
	CompletionItemTag,
	CompletionList,
	CompletionTriggerKind,
	MarkdownString,
	Range,
	SnippetString,
	type Position,
	type TextDocument,
} from 'vscode';
import type { Completion } from '../../../config/editor/completion-item.ts';
import { completionsAt } from '../../../config/editor/completion.ts';
import { matchesNothing } from '../../../config/editor/keep-typed.ts';
import { targetsOf } from '../file-targets.ts';
import type { YamlExtension } from '../yaml-extension.ts';

const kinds: Readonly<Record<Completion['kind'], CompletionItemKind>> = {
	field: CompletionItemKind.Property,
	flag: CompletionItemKind.Constant,
	value: CompletionItemKind.Value,
	skeleton: CompletionItemKind.Snippet,
};

export function listCompletions(
	document: TextDocument,
	position: Position,
	triggerKind: CompletionTriggerKind,
	yaml: YamlExtension,
): CompletionList | undefined {
	const source = { path: document.uri.toString(), text: document.getText() };
	const isUnasked = triggerKind === CompletionTriggerKind.TriggerCharacter;
	const found = completionsAt(source, document.offsetAt(position), targetsOf(document.uri), isUnasked);
	if (!found || (found.areOfFields && yaml.provides('completion', document))) {
		return undefined;
	}
	const range = new Range(document.positionAt(found.range.start), document.positionAt(found.range.end));
	const isTyped = range.start.isBefore(position);
	const isAskedAgain = triggerKind === CompletionTriggerKind.TriggerForIncompleteCompletions;
	if (found.items.length === 0) {
		if (isAskedAgain) {
			// "No suggestions" would take the next Enter.
			void commands.executeCommand('hideSuggestWidget');
		}
		return isTyped ? new CompletionList([hiddenItem(range)]) : undefined;
	}
	// A list that the user has asked for stays open when nothing matches any more, unless it is replaced after each key.
	const isAsked = isAskedAgain || (!isUnasked && !isTyped);
	return new CompletionList(
		found.items.map((item, index) => itemOf(item, range, index)),
		isAsked,
	);
}

/** Without any item, VS Code offers similar words of the file, and Enter turns `true` into `trusted-ca-file`. */
function hiddenItem(range: Range): CompletionItem {
	const item = new CompletionItem(matchesNothing);
	item.range = range;
	return item;
}

function itemOf(completion: Completion, range: Range, index: number): CompletionItem {
	const { label, kind, insert, snippet, detail, documentation, isDeprecated, asksForMore, filterText } = completion;
	const item = new CompletionItem({ label, ...(detail !== '' && { description: detail }) }, kinds[kind]);
	item.range = range;
	item.insertText = snippet === undefined ? insert : new SnippetString(snippet);
	// New lines already contain their indentation.
	item.keepWhitespace = true;
	// In table order, deprecated items last.
	item.sortText = `${isDeprecated ? 1 : 0}${String(index).padStart(4, '0')}`;
	if (filterText !== undefined) {
		item.filterText = filterText;
	}
	if (documentation !== undefined) {
		item.documentation = new MarkdownString(documentation);
	}
	if (isDeprecated) {
		item.tags = [CompletionItemTag.Deprecated];
	}
	if (asksForMore) {
		item.command = { command: 'editor.action.triggerSuggest', title: '', arguments: [{ auto: true }] };
	}
	return item;
}
