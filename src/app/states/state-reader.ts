import type { StateGroup, StateIdentity } from '../../model/states/kept-state.ts';
import { listStates, orNone, readGroups, type StoredState } from './state-store.ts';

/** Reads the stored states of a cluster, each file once. It does not see the states that are stored after its first use. */
export class StateReader {
	#listed: { readonly key: string; readonly states: readonly StoredState[] } | undefined;
	readonly #groups = new Map<string, readonly StateGroup[]>();
	#problem: string | undefined;

	/** Why the first file could not be read. */
	get problem(): string | undefined {
		return this.#problem;
	}

	/** Newest first. */
	async list(identity: StateIdentity): Promise<readonly StoredState[]> {
		// While an API server is down, less is known of the same cluster.
		const key = JSON.stringify(identity);
		if (this.#listed?.key !== key) {
			this.#listed = { key, states: (await listStates(identity, this.#note).catch(orNone(this.#note))) ?? [] };
		}
		return this.#listed.states;
	}

	/** Empty if the state cannot be read. */
	async read(state: StoredState, signal: AbortSignal): Promise<readonly StateGroup[]> {
		const groups = this.#groups.get(state.path) ?? (await readGroups(state, signal).catch(orNone(this.#note))) ?? [];
		this.#groups.set(state.path, groups);
		return groups;
	}

	/** Frees the memory. The next use reads the files again. */
	clear(): void {
		this.#listed = undefined;
		this.#groups.clear();
		this.#problem = undefined;
	}

	readonly #note = (problem: string): void => {
		this.#problem ??= problem;
	};
}
