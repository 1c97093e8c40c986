import { EventEmitter, type TextDocument, type Uri } from 'vscode';
import { hasKnownApi } from '../../config/analysis/relevance.ts';
import type { ParsedFile, SourceFile } from '../../config/parse/index.ts';
import { isOurs } from './ours.ts';
import type { Surroundings } from './surroundings.ts';

interface CachedFile {
	readonly version: number;
	readonly language: string;
	readonly file: Promise<ParsedFile | undefined>;
}

/** Parsed open documents. Each version is parsed once, and only its changed parts. Unsupported files are ignored. */
export class Understood {
	readonly #changed = new EventEmitter<void>();
	/** The surroundings of files have changed, so the same text can have other findings. */
	readonly onDidChange = this.#changed.event;
	#files = new WeakMap<TextDocument, CachedFile>();
	#surroundings: Promise<Surroundings> | undefined;

	of(document: TextDocument): Promise<ParsedFile | undefined> {
		const { version, languageId: language } = document;
		const known = this.#files.get(document);
		if (known?.version === version && known.language === language) {
			return known.file;
		}
		const file = isOurs(document)
			? parse(this.createSource(document.uri, document.getText()), language, known?.file)
			: Promise.resolve(undefined);
		this.#files.set(document, { version, language, file });
		return file;
	}

	/** A text with what its surroundings say about it. */
	async createSource(uri: Uri, text: string): Promise<SourceFile> {
		this.#surroundings ??= import('./surroundings.ts').then(
			({ Surroundings }) =>
				new Surroundings(() => {
					this.#files = new WeakMap();
					this.#changed.fire();
				}),
		);
		return (await this.#surroundings).createSource(uri, text);
	}

	dispose(): void {
		void this.#surroundings?.then(each => each.dispose());
		this.#changed.dispose();
	}
}

async function parse(
	pending: Promise<SourceFile>,
	language: string,
	former: CachedFile['file'] | undefined,
): Promise<ParsedFile | undefined> {
	const [{ parseFile }, source, before] = await Promise.all([import('../../config/parse/index.ts'), pending, former]);
	const file = parseFile(source, before);
	return language === 'yaml' || isJudged(file) || hasKnownApi(source.text) ? file : undefined;
}

/** Many programs read JSON, so a mention of etcd is not sufficient. */
function isJudged({ configs }: ParsedFile): boolean {
	return configs.some(({ kind }) => !/^(?:other\/|empty$)/.test(kind));
}
