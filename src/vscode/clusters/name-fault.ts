import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import { explain } from '../../engine/explain.ts';
import { findingsOf, type Report } from '../../engine/report.ts';
import { shortMemberLabel } from '../../report/member-label.ts';
import { listCards } from '../../report/page/cards.ts';
import { labelProblem } from '../../report/page/problem-label.ts';

/** The status bar is shared with other extensions. */
const maxLength = 60;

/** What has failed, in a few words: the members that are down, or else the first card. Undefined if nothing needs a fix. */
export function nameFault(report: Report): string | undefined {
	const { members } = report;
	const [first] = listCards(explain(report));
	if (!first || first.grade === 'info') {
		return undefined;
	}
	const silent = members.filter(({ asked, reachable }) => asked && !reachable);
	const names = silent.map(member => shortMemberLabel(member, members));
	const text =
		silent.length > 0 && silent.length < members.length
			? t('{0} {1|is|are} not responding', namesOf(names), silent.length)
			: labelProblem(first.about);
	return text.length > maxLength ? `${text.slice(0, maxLength - 1)}…` : text;
}

export function needsSignIn(report: Report): boolean {
	return findingsOf(report).some(({ check }) => check === 'etcd/authentication-required');
}
