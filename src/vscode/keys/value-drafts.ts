import {
	CodeLens,
	Disposable,
	EventEmitter,
	FileChangeType,
	FileSystemError,
	FileType,
	Range,
	Uri,
	type CodeLensProvider,
	type FileChangeEvent,
	type FileStat,
	type FileSystemProvider,
	type TextDocument,
} from 'vscode';
import type { LiveKeys } from '../../keys/live-keys.ts';
import { ValueMask } from '../../keys/value-mask.ts';
import { bytesOf } from '../../storage/format/live-keys.ts';
import { t } from '../../base/localize.ts';

export const valueScheme = 'quorum-value';

/** The value of a key while it is edited. */
export interface ValueDraft {
	readonly uri: Uri;
	/** Identifies the cluster, also after its connection was renamed. */
	readonly keys: LiveKeys;
	/** As in `mapKeyOf`. */
	readonly name: string;
	/** The stored value that the edit is based on. */
	base: { readonly revision: number; readonly text: string };
	readonly mask: ValueMask;
	/** The last value that was put into a plan. */
	planned?: string;
	/** As the editor shows it. */
	text: string;
	modifiedAt: number;
}

/** Files in memory. Saving one, as Auto Save does, never reaches the cluster or a disk. */
export class ValueDrafts implements FileSystemProvider, CodeLensProvider {
	readonly #drafts: ValueDraft[] = [];
	readonly #changed = new EventEmitter<FileChangeEvent[]>();
	readonly onDidChangeFile = this.#changed.event;

	/** An edit that was not saved to the cluster is continued, even if its tab was closed. */
	open(
		keys: LiveKeys,
		name: string,
		title: string,
		base: ValueDraft['base'],
		isDirty: (uri: Uri) => boolean,
	): ValueDraft {
		let draft = this.#drafts.find(each => each.keys === keys && each.name === name);
		if (!draft) {
			// The time keeps a tab from before a reload from getting the draft of another cluster.
			const uri = Uri.from({ scheme: valueScheme, path: `/${title}`, query: `${Date.now()}.${this.#drafts.length}` });
			const mask = new ValueMask(bytesOf(name));
			draft = { uri, keys, name, base, mask, text: mask.show(base.text), modifiedAt: Date.now() };
			this.#drafts.push(draft);
		} else if (
			!isDirty(draft.uri) &&
			[draft.base.text, base.text].includes(draft.mask.restore(draft.text, draft.base.text))
		) {
			Object.assign(draft, { base, text: draft.mask.show(base.text), modifiedAt: Date.now() });
			this.#changed.fire([{ type: FileChangeType.Changed, uri: draft.uri }]);
		}
		return draft;
	}

	find(uri: Uri): ValueDraft | undefined {
		return this.#drafts.find(each => String(each.uri) === String(uri));
	}

	provideCodeLenses({ uri }: TextDocument): CodeLens[] {
		const command = { title: t('Save to Cluster…'), command: 'quorum.editKey', arguments: [uri] };
		return [new CodeLens(new Range(0, 0, 0, 0), command)];
	}

	stat(uri: Uri): FileStat {
		const { text, modifiedAt } = this.#demand(uri);
		return { type: FileType.File, ctime: 0, mtime: modifiedAt, size: Buffer.byteLength(text) };
	}

	readFile(uri: Uri): Uint8Array {
		return Buffer.from(this.#demand(uri).text);
	}

	writeFile(uri: Uri, content: Uint8Array): void {
		Object.assign(this.#demand(uri), { text: Buffer.from(content).toString(), modifiedAt: Date.now() });
	}

	watch(): Disposable {
		return Disposable.from();
	}

	readDirectory(): [] {
		return [];
	}

	createDirectory(uri: Uri): never {
		throw FileSystemError.NoPermissions(uri);
	}

	delete(uri: Uri): never {
		throw FileSystemError.NoPermissions(uri);
	}

	rename(uri: Uri): never {
		throw FileSystemError.NoPermissions(uri);
	}

	#demand(uri: Uri): ValueDraft {
		const draft = this.find(uri);
		if (!draft) {
			throw FileSystemError.FileNotFound(uri);
		}
		return draft;
	}
}
