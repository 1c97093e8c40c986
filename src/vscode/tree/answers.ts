/** Time for an answer to reach the window. */
const travelMs = 150;
/** A request to a cluster that hangs must not keep the other rows from showing the outage. */
const maxWaitMs = 1000;

/**
 * The answers of a tree to VS Code. If a redraw overtakes one, the window keeps its rows although the extension host has
 * forgotten them. They then take no click and have no children, until their parent is redrawn again.
 */
export class Answers {
	#pending = 0;
	#lastAt = -Infinity;

	async track<T>(answer: Promise<T>): Promise<T> {
		this.#pending++;
		try {
			return await answer;
		} finally {
			this.#pending--;
			this.#lastAt = performance.now();
		}
	}

	async untilDelivered(): Promise<void> {
		const deadline = performance.now() + maxWaitMs;
		while (performance.now() - this.#lastAt < travelMs || (this.#pending > 0 && performance.now() < deadline)) {
			await new Promise(resolve => setTimeout(resolve, travelMs / 3));
		}
	}
}
