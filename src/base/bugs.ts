type BugListener = (text: string) => void;

const listeners = new Set<BugListener>();

/** Calls `listener` for each bug that a run survives. Returns a function that removes it. */
export function onBug(listener: BugListener): () => void {
	listeners.add(listener);
	return () => void listeners.delete(listener);
}

/** Passes a bug to the log of the user interface. `text` has its stack, and no secrets. */
export function logBug(text: string): void {
	listeners.forEach(listener => listener(text));
}
