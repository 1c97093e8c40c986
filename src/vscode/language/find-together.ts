import { workspace, type Disposable, type TextDocument } from 'vscode';
import { nearestFiles } from '../../config/lint/added-errors.ts';
import { isHeldAgainstOthers, lintTogether } from '../../config/lint/lint-together.ts';
import type { Finding } from '../../model/finding.ts';
import { certificatePathsOf, type ParsedFile } from '../../config/parse/index.ts';
import type { Log } from '../log.ts';
import { yieldingToEventLoop, type YieldToEventLoop } from './event-loop.ts';
import type { ReadCertificates } from './certificates-beside.ts';
import { lintOptions } from './finding-diagnostics.ts';
import { Neighbours } from './neighbours.ts';
import { isNear } from './ours.ts';
import type { Understood } from './understood.ts';

/** Compares open files with their neighbors. Loaded on first use. */
export class FindTogether {
	readonly #understood: Understood;
	readonly #certificates: ReadCertificates;
	readonly #neighbours: Neighbours;
	readonly #listening: Disposable;

	constructor(log: Log, understood: Understood, certificates: ReadCertificates, changed: () => void) {
		this.#understood = understood;
		this.#certificates = certificates;
		this.#neighbours = new Neighbours(log, understood);
		this.#listening = this.#neighbours.onDidChange(changed);
	}

	/** Findings by file, including open files without any. Throws when `signal` is aborted. */
	async in(documents: readonly TextDocument[], signal: AbortSignal): Promise<Map<string, Finding[]>> {
		const yieldToEventLoop = yieldingToEventLoop(signal);
		const open = await this.#understoodOf(documents, yieldToEventLoop);
		if (open.length === 0) {
			return new Map();
		}
		const neighbours = await this.#neighbours.of(
			open.map(({ document }) => document),
			yieldToEventLoop,
		);
		const files = [...open.map(({ file }) => file), ...neighbours];
		const certificateFiles = await this.#certificates(certificatePathsOf({ files }), yieldToEventLoop);
		const found = new Map(open.map(({ file }): [string, Finding[]] => [file.source.path, []]));
		for (const findings of lintTogether(files, { ...lintOptions(), certificateFiles })) {
			for (const finding of findings) {
				const path = finding.location?.file ?? '';
				found.set(path, [...(found.get(path) ?? []), finding]);
			}
			await yieldToEventLoop();
		}
		return found;
	}

	/** The files that a change of this document must agree with. */
	async around(document: TextDocument, file: ParsedFile): Promise<ParsedFile[]> {
		const yieldToEventLoop = yieldingToEventLoop(new AbortController().signal);
		const near = workspace.textDocuments.filter(each => isNear(each.uri));
		const open = await this.#understoodOf(near, yieldToEventLoop);
		const saved = await this.#neighbours.of([document], yieldToEventLoop);
		return nearestFiles(file, [...open.map(each => each.file), ...saved]);
	}

	dispose(): void {
		this.#listening.dispose();
		this.#neighbours.dispose();
	}

	async #understoodOf(documents: readonly TextDocument[], yieldToEventLoop: YieldToEventLoop) {
		const found: { readonly document: TextDocument; readonly file: ParsedFile }[] = [];
		for (const document of documents) {
			const file = await this.#understood.of(document);
			await yieldToEventLoop();
			if (file && isHeldAgainstOthers(file)) {
				found.push({ document, file });
			}
		}
		return found;
	}
}
