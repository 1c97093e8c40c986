import type { Run } from '../../src/app/diagnosis.ts';
import type { Drill, Evidence } from '../drills/drill.ts';
import type { Result } from '../support/report-table.ts';

/** A recording, or what one access of a kept drill has collected. */
export interface Input {
	/** Such as `recording/nodes/disk-full` or `drill/etcd-1-015/ssh`. */
	readonly name: string;
	readonly evidence: Evidence;
	readonly drill?: Drill;
	readonly access?: string;
}

/** An input or a case with its one diagnosis. `report` is the printed JSON. No invariant may change any of this. */
export interface Judged extends Result, Partial<Input> {
	readonly name: string;
	/** Its line for `test/reports.tsv`. */
	readonly row: string;
	/** Set if a recording was replayed. */
	readonly run?: Run;
}

/** Counts an input for which an invariant had something to check. Each part says how many of them it must have. */
export type Count = (what: string) => void;

export interface Invariant<Subject = Judged> {
	readonly title: string;
	/** Throws if it does not hold. */
	check(subject: Subject, count: Count): void | Promise<void>;
}

/** Applies all invariants, also after one has failed. Each error names the input and the invariant. */
export async function listViolations<Subject>(
	name: string,
	subject: Subject,
	invariants: readonly Invariant<Subject>[],
	count: Count = () => undefined,
): Promise<string[]> {
	const violations = [];
	for (const { title, check } of invariants) {
		try {
			await check(subject, count);
		} catch (error) {
			violations.push(`${name} breaks "${title}": ${error instanceof Error ? error.stack : error}`);
		}
	}
	return violations;
}
