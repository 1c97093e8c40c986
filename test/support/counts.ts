import { appendFileSync } from 'node:fs';

interface Failure {
	title: string;
	error: string;
	/** Whether mocha has already run the test a second time. */
	wasRetried?: boolean;
}

export interface Counts {
	/** The test file; missing for errors outside of one, and for runners that do not know it. */
	file?: string | undefined;
	passed: number;
	skipped: number;
	failures: Failure[];
	/** The first failures of tests that needed a second attempt. */
	retried: Failure[];
}

/** Adds counts to the file for the whole run, if there is one. */
export function addCounts(counts: Counts): void {
	const file = process.env.QUORUM_TEST_COUNTS;
	if (file) appendFileSync(file, `${JSON.stringify(counts)}\n`);
}
