import type { FactName } from './facts.ts';
import type { Finding, Problem, ProblemData } from './shapes/finding-shape.ts';
import type { Location } from './shapes/place-shape.ts';

export type * from './shapes/finding-shape.ts';
export type * from './shapes/place-shape.ts';
export { severities, type Severity } from './severity.ts';
export type { Verdict } from './shapes/verdict-shape.ts';
export type { YamlPath } from './yaml-path.ts';

/** Yielded by a check that could not judge everything. */
export interface Unknown {
	readonly unknown: string;
	readonly missing?: readonly FactName[];
}

/** Yielded by a check that does not apply here. */
export interface NotApplicable {
	readonly notApplicable: string;
}

export type Outcome<Data extends ProblemData = ProblemData> = Problem<Data> | Unknown | NotApplicable;

/** Identifies a finding in its report. In a run of an earlier release, the causes refer to findings by their message. */
export function findingKey({ key, check, message, notApplied }: Finding): string {
	return key ?? `${check} ${notApplied?.message ?? message}`;
}

export function locateLine({ file, line }: Pick<Location, 'file' | 'line'>): Location {
	return { file, line, column: 1, endLine: line, endColumn: 1 };
}
