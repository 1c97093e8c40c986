import { t } from '../base/localize.ts';
import { findingsOf, isAnyReachable, isMostlyUnknown, isNothingKnown, type Report } from '../engine/diagnose.ts';
import { explain } from '../engine/explain.ts';
import { severities, type Severity } from '../model/finding.ts';
import { canWait } from '../report/headline.ts';
import type { SourceRun } from './sources.ts';

/** 1 if there is a finding of at least this severity, otherwise 0. As for any bug, 2 if a check or cause threw. */
export function failsOn(report: Report, failOn: Severity | 'never'): number {
	if (report.crashed) {
		return 2;
	}
	if (failOn === 'never') {
		return 0;
	}
	const grave = severities.slice(0, severities.indexOf(failOn) + 1);
	return findingsOf(report).some(finding => grave.includes(finding.severity)) ? 1 : 0;
}

export interface Exit {
	readonly code: number;
	/** Why the code is 2, or would be. */
	readonly reason?: string;
}

/** `failsOn` for a diagnosis: a cause that needs action now counts as an error, and a run that proves too little gives 2. */
export function exitOfDiagnosis(run: SourceRun, isLive: boolean, failOn: Severity | 'never'): Exit {
	const { report } = run;
	const unreached = isLive ? whyUnreached(run) : undefined;
	if (unreached !== undefined) {
		return { code: 2, reason: unreached };
	}
	if (isNothingKnown(report)) {
		return { code: 2, reason: t('Could not check: no check had the data that it needs.') };
	}
	const explained = explain(report);
	const isUrgent = failOn !== 'never' && explained.causes.some(cause => !canWait(cause, explained));
	const code = failsOn(report, failOn) || Number(isUrgent);
	if (code === 0 && report.uncheckedFiles) {
		return { code: failOn === 'never' ? 0 : 2, reason: t('Some files were not read.') };
	}
	if (code === 0 && isLive && isMostlyUnknown(report)) {
		return { code: failOn === 'never' ? 0 : 2, reason: t('Most checks could not run.') };
	}
	return { code };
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
