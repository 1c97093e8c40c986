import type { Clusters } from '../clusters/clusters.ts';
import type { Ending } from '../emitter.ts';

type Watchable = Pick<Clusters, 'watch' | 'follow'>;

/** The expanded clusters of one view. Only a row that can be seen is watched, and only the user's click connects. */
export class OpenRows {
	readonly #clusters: Watchable;
	readonly #open: Set<string>;
	readonly #watches = new Map<string, Ending>();
	#listed: ReadonlySet<string> = new Set();
	#isVisible = false;

	/** Rows that were expanded before a reload are expanded again, but do not connect. */
	constructor(clusters: Watchable, restored: unknown) {
		this.#clusters = clusters;
		this.#open = new Set(Array.isArray(restored) ? restored.filter(key => typeof key === 'string') : []);
	}

	/** Without those that are no longer listed. */
	get keys(): string[] {
		return [...this.#open].filter(key => this.#listed.has(key));
	}

	has(key: string): boolean {
		return this.#open.has(key);
	}

	/** The user has expanded the row, which connects. */
	expand(key: string): void {
		if (!this.#open.has(key)) {
			this.#open.add(key);
			this.#watches.set(key, this.#clusters.follow(key));
		}
	}

	/** Expands the row to show a result. */
	show(key: string): void {
		this.#open.add(key);
		this.#update();
	}

	collapse(key: string): void {
		this.#open.delete(key);
		this.#update();
	}

	setListed(keys: Iterable<string>): void {
		this.#listed = new Set(keys);
		this.#update();
	}

	setVisible(isVisible: boolean): void {
		this.#isVisible = isVisible;
		this.#update();
	}

	#update(): void {
		const wanted = this.#isVisible ? this.keys : [];
		for (const [key, watch] of this.#watches) {
			if (!wanted.includes(key)) {
				this.#watches.delete(key);
				watch.dispose();
			}
		}
		for (const key of wanted.filter(each => !this.#watches.has(each))) {
			this.#watches.set(key, this.#clusters.watch(key));
		}
	}
}
