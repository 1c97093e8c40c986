import type { CheckSettings } from '../../engine/check.ts';
import type { Collected } from '../../engine/collect.ts';
import { diagnose, type CheckVerdict } from '../../engine/diagnose.ts';
import memberUnreachable from '../../etcd/checks/membership/member-unreachable.ts';
import type { FoundCause } from '../../model/cause.ts';
import { isOmitted, failedReplies } from '../../model/reply.ts';
import { confirmCause } from '../../report/unconfirmed-cause.ts';
import { judgeAsked, type Run } from '../diagnose.ts';
import { stateByHealth } from './by-health.ts';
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
	const { health = [] } = collected.facts;
	const byPages = stateByHealth(health, health.length, health.filter(isOmitted).length);
	// Otherwise, the API server says more than the health pages do.
	const isTelling = unreachable !== undefined && (unreachable.verdict.kind === 'failed' || byPages.writes === 'fail');
	return { collected, report: { ...report, verdicts, causes, ...(isTelling && { state: byPages }) } };
}

/** Without a client certificate, a poll has no status. A member without a health page is not reachable, too. */
function judgeHealthPages({ facts }: Collected, { name, takenAt, settings }: PollAbout): CheckVerdict | undefined {
	if (facts.statuses || !facts.health) {
		return undefined;
	}
	const silent = { facts: { statuses: failedReplies(facts.health) }, gaps: {} };
	return diagnose([memberUnreachable], silent, settings, { name, takenAt }).verdicts[0];
}
