/** Time for an answer to reach the window. */
const travelMs = 150;
/** VS Code passes an event on at once, but holds back those of the next 200 ms. They would then meet the answers to the first. */
const debounceMs = 250;
/** A request to a cluster that hangs must not keep the other rows from showing the outage. */
const maxWaitMs = 1000;

/**
 * Keeps the redraws of a tree apart from its answers to VS Code. If a redraw overtakes an answer, the window keeps its rows
 * although the extension host has forgotten them. They then take no click and have no children, until their parent is redrawn again.
 */
export class Redraws<Row> {
	readonly #send: (rows: Row[]) => void;
	readonly #waiting = new Set<Row>();
	#pendingAnswers = 0;
	#answeredAt = -Infinity;
	#sentAt = -Infinity;

	constructor(send: (rows: Row[]) => void) {
		this.#send = send;
	}

	async track<T>(answer: Promise<T>): Promise<T> {
		this.#pendingAnswers++;
		try {
			return await answer;
		} finally {
			this.#pendingAnswers--;
			this.#answeredAt = performance.now();
		}
	}

	/** Rows that wait together are sent in one event. */
	add(row: Row): void {
		const isFirst = this.#waiting.size === 0;
		this.#waiting.add(row);
		if (isFirst) {
			void this.#sendWhenQuiet();
		}
	}

	async #sendWhenQuiet(): Promise<void> {
		const deadline = performance.now() + maxWaitMs;
		do {
			await new Promise(resolve => setTimeout(resolve, 10));
		} while (this.#isBusy(deadline));
		const rows = [...this.#waiting];
		this.#waiting.clear();
		this.#sentAt = performance.now();
		this.#send(rows);
	}

	#isBusy(deadline: number): boolean {
		const now = performance.now();
		return (
			now - this.#sentAt < debounceMs ||
			now - this.#answeredAt < travelMs ||
			(this.#pendingAnswers > 0 && now < deadline)
		);
	}
}
