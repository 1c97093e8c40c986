import type { CheckSettings } from '../../engine/check.ts';
import type { Collected } from '../../engine/collect.ts';
import type { FoundCause } from '../../model/cause.ts';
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
	return { collected, report: { ...report, causes } };
}
