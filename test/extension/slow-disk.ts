import { Disposable, EventEmitter, FileType, type FileChangeEvent, type FileSystemProvider } from 'vscode';

function refuse(): never {
	throw new Error('This disk has one file, which does not change.');
}

/** A double for a remote disk, because a real one cannot be stopped in the middle of a read. */
export class SlowDisk implements FileSystemProvider {
	readonly onDidChangeFile = new EventEmitter<FileChangeEvent[]>().event;
	readonly #bytes: Uint8Array;
	#held: PromiseWithResolvers<void> | undefined;
	/** Number of reads since `hold`. */
	waiting = 0;

	constructor(text: string) {
		this.#bytes = Buffer.from(text);
	}

	hold() {
		this.#held = Promise.withResolvers();
		this.waiting = 0;
	}

	release() {
		this.#held?.resolve();
	}

	async readFile() {
		this.waiting++;
		await this.#held?.promise;
		return this.#bytes;
	}

	stat = () => ({ type: FileType.File, ctime: 0, mtime: 0, size: this.#bytes.length });
	watch = () => Disposable.from();
	readDirectory = () => [];
	createDirectory = refuse;
	writeFile = refuse;
	delete = refuse;
	rename = refuse;
}
