export interface Growth {
	readonly bytesPerMs: number;
	readonly bytes: number;
	readonly periodMs: number;
	/** Number of values that it is based on. */
	readonly count: number;
}

export interface Size {
	readonly at: number;
	readonly bytes: number;
}

const fewest = 5;
const shortestMs = 3_600_000;
/** Share of the variance that a straight line must explain. A lower one means that the growth stopped or jumped. */
const minFit = 0.8;

/**
 * Growth of a database by linear regression, like `predict_linear` of Prometheus. Uses the sizes since it last shrank, oldest
 * first. Undefined if they are too few, too close together, or not near a line.
 */
export function growthOf(sizes: readonly Size[]): Growth | undefined {
	const shrunk = sizes.findLastIndex(({ bytes }, index) => bytes < (sizes[index - 1]?.bytes ?? 0));
	const own = sizes.slice(Math.max(shrunk, 0));
	const [first, last] = [own[0], own.at(-1)];
	if (!first || !last || own.length < fewest || last.at - first.at < shortestMs) {
		return undefined;
	}
	const mean = (of: (size: Size) => number) => own.reduce((sum, size) => sum + of(size), 0) / own.length;
	const [at, bytes] = [mean(size => size.at), mean(size => size.bytes)];
	const spread = mean(size => (size.at - at) * (size.bytes - bytes));
	const [times, values] = [mean(size => (size.at - at) ** 2), mean(size => (size.bytes - bytes) ** 2)];
	return spread <= 0 || spread ** 2 < minFit * times * values
		? undefined
		: {
				bytesPerMs: spread / times,
				bytes: last.bytes - first.bytes,
				periodMs: last.at - first.at,
				count: own.length,
			};
}
