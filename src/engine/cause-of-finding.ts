import { findingKey, type Finding } from '../model/finding.ts';
import type { Report } from './diagnose.ts';
import { explain, type ExplainedCause } from './explain.ts';

/** Views ask for each of thousands of findings. */
const causesByReport = new WeakMap<Report, ReadonlyMap<string, ExplainedCause>>();

/** The cause that explains a finding. Its action replaces the remedy of the check, which does not know the other findings. */
export function causeOfFinding(report: Report, finding: Finding): ExplainedCause | undefined {
	const causes =
		causesByReport.get(report) ??
		new Map(explain(report).causes.flatMap(cause => cause.findings.map(each => [findingKey(each), cause] as const)));
	causesByReport.set(report, causes);
	return causes.get(findingKey(finding));
}

/** What to do about a finding. */
export function adviceFor(report: Report, finding: Finding): string {
	return causeOfFinding(report, finding)?.action ?? finding.remedy;
}
