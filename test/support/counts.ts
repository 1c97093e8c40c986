import { appendFileSync } from 'node:fs';

interface Failure {
	title: string;
	error: string;
	/** False for a hook, which keeps other tests from running. */
	isTest?: boolean;
}

export interface Counts {
	passed: number;
	skipped: number;
	failures: Failure[];
	/** The first failures of tests that needed a second attempt. */
	retried: Failure[];
	/** The seconds of the tests and hooks of each file. */
	fileSeconds?: Record<string, number>;
}

/** Adds counts to the file for the whole run, if there is one. */
export function addCounts(counts: Counts): void {
	const file = process.env.QUORUM_TEST_COUNTS;
	if (file) appendFileSync(file, `${JSON.stringify(counts)}\n`);
}
