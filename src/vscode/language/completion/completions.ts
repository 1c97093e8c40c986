import type {
	CancellationToken,
	CompletionContext,
	CompletionItemProvider,
	CompletionList,
	Position,
	TextDocument,
} from 'vscode';
import { isOurs } from '../ours.ts';
import type { YamlExtension } from '../yaml-extension.ts';

/** Completes fields, flags, and their values, by kind and version. */
export class Completions implements CompletionItemProvider {
	static readonly triggers = [' ', '-', '=', '"', '/', '.'];
	readonly #yaml: YamlExtension;

	constructor(yaml: YamlExtension) {
		this.#yaml = yaml;
	}

	async provideCompletionItems(
		document: TextDocument,
		position: Position,
		_token: CancellationToken,
		{ triggerKind }: CompletionContext,
	): Promise<CompletionList | undefined> {
		// A new YAML file may not be recognizable yet.
		if (document.languageId !== 'yaml' && !isOurs(document) && !isNew(document)) {
			return undefined;
		}
		const { listCompletions } = await import('./completion-list.ts');
		return listCompletions(document, position, triggerKind, this.#yaml);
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
