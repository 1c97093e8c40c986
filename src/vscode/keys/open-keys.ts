import type { LiveKeys } from '../../app/keys/live-keys.ts';
import type { SavedConnection } from '../connection/saved-connection.ts';
import { Emitter } from '../emitter.ts';

/** The clusters whose keys the user has opened in this window. */
export class OpenKeys {
	readonly #open = new Map<string, { readonly keys: LiveKeys; readonly connection: string }>();
	readonly #changed = new Emitter<void>();
	readonly onDidChange = this.#changed.event;

	/** Undefined if the connection has changed: it can be another cluster now. */
	of({ key, connection }: SavedConnection): LiveKeys | undefined {
		const opened = this.#open.get(key);
		return opened?.connection === JSON.stringify(connection) ? opened.keys : undefined;
	}

	add({ key, connection }: SavedConnection, keys: LiveKeys): void {
		this.#open.get(key)?.keys.close();
		this.#open.set(key, { keys, connection: JSON.stringify(connection) });
		this.#changed.fire();
	}

	/** Shows new and deleted keys. */
	refresh(): void {
		this.#changed.fire();
	}

	dispose(): void {
		this.#open.forEach(({ keys }) => keys.close());
	}
}
