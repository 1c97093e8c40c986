import { t } from '../base/localize.ts';
import type { ProblemGroup } from '../engine/explain.ts';
import { namesOf } from '../base/name-list.ts';
import type { Finding } from '../model/finding.ts';
import type { MemberSummary } from '../model/members.ts';
import { labelOf } from '../model/reply.ts';
import { subjectName } from './subject.ts';

/** A longer message is left to the list of findings, and the headline has its title. */
const longestInHeadline = 200;

/** The whole message, without what stands next to it: the addresses of members, and the folder of a file. */
export function messageOf({ message, subject }: Finding, members: readonly MemberSummary[]): string {
	const text =
		subject.kind === 'file' ? message.replace(subject.document, () => fileNameIn(subject.document)) : message;
	return members.reduce(
		(before, { name, endpoint }) =>
			name === '' ? before : before.replaceAll(labelOf({ memberName: name, endpoint }), () => name),
		text,
	);
}

/** The logs of pods have only a number, so they keep their folder. */
function fileNameIn(path: string): string {
	return path.replace(/^.*[/\\](?!\d+\.log)/, '');
}

/** The title of a problem with its subjects. */
export function titleOf({ title, findings }: ProblemGroup): string {
	if (findings.every(({ subject }) => subject.kind === 'cluster')) {
		return findings.length === 1 ? title : t('{0} ({1})', title, findings.length);
	}
	return t('{0} ({1}): {2}', title, findings.length, namesOf(findings.map(({ subject }) => subjectName(subject))));
}

/** A problem in one line, with a full stop. */
export function briefProblem(group: ProblemGroup, members: readonly MemberSummary[]): string {
	const [first, ...others] = group.findings;
	const message = messageOf(first, members);
	if (message.length > longestInHeadline || message.includes('\n')) {
		return t('{0}.', titleOf(group));
	}
	return others.length === 0 ? message : t('{0} ({1} more like this)', message, others.length);
}
