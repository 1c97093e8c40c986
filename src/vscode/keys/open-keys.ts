import type { KeyRoot } from '../../keys/key-roots.ts';
import type { LiveKeys } from '../../keys/live-keys.ts';
import { t } from '../../base/localize.ts';
import type { Connection } from '../../etcd/connection/connection.ts';
import type { SavedConnection } from '../connection/saved-connection.ts';
import { Emitter } from '../emitter.ts';

/** The clusters whose keys the user has opened in this window. */
export class OpenKeys {
	readonly #open = new Map<string, { readonly keys: LiveKeys; readonly way: string }>();
	readonly #roots = new WeakMap<LiveKeys, readonly KeyRoot[]>();
	readonly #changed = new Emitter<void>();
	readonly onDidChange = this.#changed.event;

	/** Undefined if the address or the credentials have changed: it can be another cluster now. */
	of({ key, connection }: SavedConnection): LiveKeys | undefined {
		const opened = this.#open.get(key);
		return opened?.way === wayOf(connection) ? opened.keys : undefined;
	}

	/** What the user may read of them. */
	rootsOf(keys: LiveKeys): readonly KeyRoot[] {
		return this.#roots.get(keys) ?? [];
	}

	add({ key, connection }: SavedConnection, keys: LiveKeys, roots: readonly KeyRoot[]): void {
		this.close(key);
		this.#roots.set(keys, roots);
		this.#open.set(key, { keys, way: wayOf(connection) });
		this.#changed.fire();
	}

	/** Watches continue. */
	rename(oldKey: string, newKey: string): void {
		const opened = this.#open.get(oldKey);
		if (opened) {
			this.#open.delete(oldKey);
			this.#open.set(newKey, opened);
			this.#changed.fire();
		}
	}

	close(key: string): void {
		this.#open.get(key)?.keys.close(t('The connection was changed or removed.'));
		this.#open.delete(key);
	}

	/** Shows new and deleted keys. */
	refresh(): void {
		this.#changed.fire();
	}

	dispose(): void {
		this.#open.forEach(({ keys }) => keys.close());
	}
}

function wayOf({
	endpoints,
	discoverySrv,
	caFile,
	certFile,
	keyFile,
	serverName,
	skipVerify,
	user,
}: Connection): string {
	return JSON.stringify([endpoints, discoverySrv, caFile, certFile, keyFile, serverName, skipVerify, user]);
}
