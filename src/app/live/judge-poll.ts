import type { CheckSettings } from '../../engine/check.ts';
import type { Collected } from '../../engine/collect.ts';
import { diagnose, type CheckVerdict } from '../../engine/diagnose.ts';
import memberUnreachable from '../../etcd/checks/member-unreachable.ts';
import type { FoundCause } from '../../model/cause.ts';
import { silencesOf } from '../../model/reply.ts';
import { confirmCause } from '../../report/unconfirmed-cause.ts';
import { judgeAsked, type Run } from '../diagnose.ts';
import { liveChecks } from './with-poll.ts';

export interface PollAbout {
	readonly name: string;
	readonly skipVerify: boolean;
	readonly secrets: readonly string[];
	readonly settings: CheckSettings;
	readonly takenAt: number;
}

/** Judges a poll with the checks of a diagnosis. Its causes have no steps of their own: a poll has too little evidence for them. */
export async function judgePoll(polled: Collected, about: PollAbout, signal: AbortSignal): Promise<Run> {
	const { secrets, settings, takenAt } = about;
	const asked = { ...polled, facts: { now: takenAt, ...polled.facts } };
	const { collected, report } = await judgeAsked(
		asked,
		secrets,
		about,
		{ settings, only: liveChecks },
		takenAt,
		signal,
	);
	const action = confirmCause();
	const causes = (report.causes ?? []).map((cause): FoundCause => ({
		...cause,
		action,
		steps: [{ kind: 'run', text: action }],
	}));
	const unreachable = judgeHealthPages(collected, about);
	const verdicts = report.verdicts.map(each => (each.check === unreachable?.check ? unreachable : each));
	return { collected, report: { ...report, verdicts, causes } };
}

/** Without a client certificate, a poll has no status. A member without a health page is not reachable, too. */
function judgeHealthPages({ facts }: Collected, { name, takenAt, settings }: PollAbout): CheckVerdict | undefined {
	if (facts.statuses || !facts.health) {
		return undefined;
	}
	const silent = { facts: { statuses: silencesOf(facts.health) }, gaps: {} };
	return diagnose([memberUnreachable], silent, settings, { name, takenAt }).verdicts[0];
}
