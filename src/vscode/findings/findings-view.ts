import { Emitter } from '../emitter.ts';
import type { Grouping } from '../tree/finding-groups.ts';

/** Grouping and filter of the findings. */
export class FindingsView {
	#grouping: Grouping = 'cause';
	#filter = '';
	readonly #changed = new Emitter<void>();
	readonly onDidChange = this.#changed.event;

	get grouping(): Grouping {
		return this.#grouping;
	}

	get filter(): string {
		return this.#filter;
	}

	groupBy(grouping: Grouping): void {
		this.#grouping = grouping;
		this.#changed.fire();
	}

	filterBy(text: string): void {
		this.#filter = text.trim();
		this.#changed.fire();
	}
}
