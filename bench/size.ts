/** A short run has small inputs and few rounds. It shows only that a benchmark works. */
export function sized(full: number, short: number): number {
	return process.env['QUORUM_BENCH_SHORT'] ? short : full;
}
