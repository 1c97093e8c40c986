import type { TextDocument } from 'vscode';
import { hasKnownApi } from '../../config/analysis/relevance.ts';
import type { ParsedFile } from '../../config/parse/index.ts';
import { isOurs } from './ours.ts';

interface Known {
	readonly version: number;
	readonly language: string;
	readonly file: Promise<ParsedFile | undefined>;
}

/** Parsed open documents. Each version is parsed once, and only its changed parts. Unsupported files are ignored. */
export class Understood {
	readonly #files = new WeakMap<TextDocument, Known>();

	of(document: TextDocument): Promise<ParsedFile | undefined> {
		const { version, languageId: language } = document;
		const known = this.#files.get(document);
		if (known?.version === version && known.language === language) {
			return known.file;
		}
		const file = isOurs(document)
			? parse(document.uri.toString(), document.getText(), language, known?.file)
			: Promise.resolve(undefined);
		this.#files.set(document, { version, language, file });
		return file;
	}
}

async function parse(
	path: string,
	text: string,
	language: string,
	former: Known['file'] | undefined,
): Promise<ParsedFile | undefined> {
	const [{ parseFile }, before] = await Promise.all([import('../../config/parse/index.ts'), former]);
	const file = parseFile({ path, text }, before);
	return language === 'yaml' || isJudged(file) || hasKnownApi(text) ? file : undefined;
}

/** Many programs read JSON, so a mention of etcd is not sufficient. */
function isJudged({ configs }: ParsedFile): boolean {
	return configs.some(({ kind }) => !/^(?:other\/|empty$)/.test(kind));
}
