import type { ManifestDocument } from '../document.ts';
import type { SourceFile } from '../source.ts';

/** The syntax trees of this much text take about 70 MiB. */
const maxKeptLength = 1024 * 1024;

/** Marks the files as lean if their syntax trees would take too much memory. */
export function withinMemory(files: readonly SourceFile[]): readonly SourceFile[] {
	const length = files.reduce((sum, { text }) => sum + text.length, 0);
	return length > maxKeptLength ? files.map(file => ({ ...file, isLean: true })) : files;
}

/** A document without its syntax tree, which only locating and fixing need: `readAgain` runs on first use. */
export class LeanDocument implements ManifestDocument {
	readonly id: ManifestDocument['id'];
	readonly syntax: ManifestDocument['syntax'];
	readonly #readAgain: () => ManifestDocument | undefined;
	#whole: ManifestDocument | undefined;

	constructor({ id, syntax }: ManifestDocument, readAgain: () => ManifestDocument | undefined) {
		this.id = id;
		this.syntax = syntax;
		this.#readAgain = readAgain;
	}

	get root(): ManifestDocument['root'] {
		return this.#read().root;
	}

	find(...place: Parameters<ManifestDocument['find']>): ReturnType<ManifestDocument['find']> {
		return this.#read().find(...place);
	}

	#read(): ManifestDocument {
		this.#whole ??= this.#readAgain();
		if (!this.#whole) {
			throw new Error(`${this.id} is missing in the second reading of its text`);
		}
		return this.#whole;
	}
}
