import { t } from '../base/localize.ts';
import { isAnyReachable, type Report } from '../engine/report.ts';
import { decideVerdict, hasFinding, type RunVerdict } from '../engine/verdict.ts';
import type { Severity } from '../model/finding.ts';
import type { SourceRun } from './sources.ts';

/** The exit code of `lint`, which has no causes: 1 for a finding of at least this severity. As for any bug, 2 if a check threw. */
export function failsOn(report: Report, failOn: Severity | 'never'): number {
	return report.crashed ? 2 : Number(failOn !== 'never' && hasFinding(report, failOn));
}

export interface Exit {
	readonly code: number;
	/** Why the code is 2, or would be. */
	readonly reason?: string;
}

export function exitOfDiagnosis(run: SourceRun, isLive: boolean, failOn: Severity | 'never'): Exit {
	const unreached = isLive ? whyUnreached(run) : undefined;
	const source = isLive ? 'live' : 'saved';
	const verdict = decideVerdict(run.report, { source, failOn, isUnreached: unreached !== undefined });
	const reason = unreached ?? describeGap(verdict, isLive);
	return { code: verdict.exitCode, ...(reason !== undefined && { reason }) };
}

/** The report itself explains the other gaps. */
function describeGap({ gap, exitCode }: RunVerdict, isLive: boolean): string | undefined {
	if (gap === 'nothing-known') {
		return t('Could not check: no check had the data that it needs.');
	}
	if (gap === 'files-unread' && exitCode !== 1) {
		return t('Some files were not read.');
	}
	if (gap === 'source-unread' && exitCode !== 1) {
		return t('A part of the cluster could not be read.');
	}
	return gap === 'mostly-unknown' && exitCode !== 1 && isLive ? t('Most checks could not run.') : undefined;
}

/** Undefined if a member or an API server responded, or a host was read. */
export function whyUnreached({ report, collected, failure }: SourceRun): string | undefined {
	const { hosts } = collected.facts;
	if (hosts !== undefined) {
		const failures = hosts.flatMap(host => ('failure' in host ? [host.failure.message] : []));
		return failures.length < hosts.length ? undefined : [t('No host could be read.'), ...failures].join(' ');
	}
	return failure?.message ?? (isAnyReachable(report) ? undefined : t('No member responded.'));
}
