import {
	Disposable,
	EventEmitter,
	FileChangeType,
	FileSystemError,
	FileType,
	type FileChangeEvent,
	type FileStat,
	type FileSystemProvider,
	type Uri,
} from 'vscode';

export interface TextSource {
	/** Undefined if there is no such file. */
	read(uri: Uri): Promise<{ readonly text: string; readonly modifiedAt: number } | undefined>;
	readonly write?: (uri: Uri, content: Uint8Array) => Promise<void>;
}

/** Single texts as a file system. */
export class TextFiles implements FileSystemProvider {
	readonly #source: TextSource;
	readonly #changed = new EventEmitter<FileChangeEvent[]>();
	readonly onDidChangeFile = this.#changed.event;
	readonly createDirectory = refuse;
	readonly delete = refuse;
	readonly rename = refuse;

	constructor(source: TextSource) {
		this.#source = source;
	}

	/** Makes an editor without unsaved changes read the file again. */
	refresh(uri: Uri): void {
		this.#changed.fire([{ type: FileChangeType.Changed, uri }]);
	}

	async stat(uri: Uri): Promise<FileStat> {
		const { text, modifiedAt } = await this.#demand(uri);
		return { type: FileType.File, ctime: 0, mtime: modifiedAt, size: Buffer.byteLength(text) };
	}

	async readFile(uri: Uri): Promise<Uint8Array> {
		return Buffer.from((await this.#demand(uri)).text);
	}

	async writeFile(uri: Uri, content: Uint8Array): Promise<void> {
		await this.#demand(uri);
		await (this.#source.write ?? refuse)(uri, content);
	}

	watch(): Disposable {
		return Disposable.from();
	}

	readDirectory(): [] {
		return [];
	}

	dispose(): void {
		this.#changed.dispose();
	}

	async #demand(uri: Uri): Promise<{ readonly text: string; readonly modifiedAt: number }> {
		const file = await this.#source.read(uri);
		if (!file) {
			throw FileSystemError.FileNotFound(uri);
		}
		return file;
	}
}

function refuse(uri: Uri): never {
	throw FileSystemError.NoPermissions(uri);
}
