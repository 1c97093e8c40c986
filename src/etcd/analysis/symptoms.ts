import type { Facts, From } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import { answersOf } from '../../model/reply.ts';
import { electionSymptoms, waitingSymptoms } from '../../model/symptom-checks.ts';
import { findingsAbout } from './names.ts';

export { delaySymptoms, electionSymptoms, outageSymptoms } from '../../model/symptom-checks.ts';

/** Also true of a former leader that has not noticed the election. */
export function leads({ endpoint }: From, { statuses }: Pick<Facts, 'statuses'>): boolean {
	return answersOf(statuses).some(
		reply => reply.endpoint === endpoint && reply.answer.leaderId === reply.answer.memberId,
	);
}

/** What follows if these members are slow: their own findings, and those of all members that must wait for them. */
export function followingFrom(
	findings: readonly Finding[],
	slow: readonly From[],
	facts: Pick<Facts, 'statuses'>,
): Finding[] {
	const others = answersOf(facts.statuses).filter(({ endpoint }) => slow.every(each => each.endpoint !== endpoint));
	const isNeeded =
		findings.some(({ check }) => electionSymptoms.includes(check)) ||
		others.length <= facts.statuses.length / 2 ||
		slow.some(member => leads(member, facts)) ||
		!others.some(member => leads(member, facts));
	const own = new Set(findingsAbout(findings, slow));
	return findings.filter(finding => own.has(finding) || (isNeeded && waitingSymptoms.includes(finding.check)));
}
