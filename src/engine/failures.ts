import type { Finding } from '../model/finding.ts';
import { subjectKey } from '../model/subject.ts';
import type { Explained, ExplainedCause } from './explain.ts';
import { isFailure } from './leads.ts';
import { canWait } from './urgency.ts';

/** A cause, or findings without one, by which something does not work now. */
export interface Failure {
	readonly findings: readonly Finding[];
	/** What fails, in a form that stays equal from run to run. */
	readonly signs: readonly string[];
	/** What the report says about it. */
	readonly texts: readonly string[];
	/** `open`: no reason is known. */
	readonly certainty: NonNullable<ExplainedCause['certainty']>;
}

/** In the order of the report. Warnings of load that can wait, and possible improvements, are no failures. */
export function listFailures(explained: Explained): Failure[] {
	const fails = (finding: Finding): boolean => finding.severity === 'error' || isFailure(finding);
	const ofCauses = explained.causes.map(cause => {
		const { findings, impact, because, evidence, certainty = 'likely' } = cause;
		const isMild = impact === 'load' && canWait(cause, explained);
		return { findings: isMild ? findings.filter(fails) : findings, texts: [because, ...evidence], certainty };
	});
	const ofRisks = explained.risks.map(({ findings }) => ({
		findings: findings.filter(fails),
		texts: [],
		certainty: 'open' as const,
	}));
	return [...ofCauses, ...ofRisks].flatMap(({ findings: all, texts, certainty }) => {
		const findings = all.filter(({ hasEnded, severity }) => !hasEnded && severity !== 'info');
		const signs = [...new Set(findings.map(signOf))];
		const said = [...texts, ...findings.map(({ message }) => message)];
		return signs.length > 0 ? [{ findings, signs, texts: said, certainty }] : [];
	});
}

/** The check that reports a workload changes while its fault goes on, as from a wrong image to a stuck rollout. */
function signOf({ check, subject, data }: Finding): string {
	if (subject.kind === 'object' && subject.namespace !== undefined) {
		return subjectKey(subject);
	}
	return [check, subjectKey(subject), data?.['component']].filter(part => part !== undefined).join(' ');
}

export function listSigns(explained: Explained): string[] {
	return joinSigns(listFailures(explained));
}

export function joinSigns(failures: readonly Failure[]): string[] {
	return [...new Set(failures.flatMap(({ signs }) => signs))];
}

/** Whether a run with the signs `seen` had a fault. One that has spread since, or shares a symptom with an old one, differs in some. */
export function hasFault(seen: ReadonlySet<string>, signs: readonly string[]): boolean {
	return 2 * signs.filter(sign => seen.has(sign)).length > signs.length;
}

/**
 * What a run with the signs `seen` lacked of a failure; undefined if nothing. Workloads with equal faults share a cause, so one
 * that has begun to fail counts even beside many older ones. A new pod of an old one does not.
 */
export function findNewPart(failure: Failure, seen: ReadonlySet<string>): Failure | undefined {
	if (!hasFault(seen, failure.signs) && !wasDown(failure, seen)) {
		return failure;
	}
	const findings = failure.findings.filter(finding => isOfWorkload(finding) && !seen.has(signOf(finding)));
	const signs = [...new Set(findings.map(signOf))];
	return signs.length > 0 ? { ...failure, findings, signs, texts: findings.map(({ message }) => message) } : undefined;
}

/** A component that was already down did not work then, however much its symptoms have changed since. */
function wasDown({ findings }: Failure, seen: ReadonlySet<string>): boolean {
	const down = findings.filter(({ check }) => check === 'host/component-down');
	return down.length > 0 && down.every(finding => seen.has(signOf(finding)));
}

function isOfWorkload({ subject }: Finding): boolean {
	return subject.kind === 'object' && ['Deployment', 'StatefulSet', 'DaemonSet'].includes(subject.kindName);
}
