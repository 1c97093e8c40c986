import { Emitter } from '../emitter.ts';

/** Paths of the data directories that are open in this window. */
export class DataDirectories {
	#paths: readonly string[] = [];
	readonly #changed = new Emitter<void>();
	readonly onDidChange = this.#changed.event;

	get paths(): readonly string[] {
		return this.#paths;
	}

	add(path: string): void {
		this.#paths = [...this.#paths.filter(each => each !== path), path];
		this.#changed.fire();
	}

	remove(path: string): void {
		this.#paths = this.#paths.filter(each => each !== path);
		this.#changed.fire();
	}
}
