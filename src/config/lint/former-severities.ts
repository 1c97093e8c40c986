import { t } from '../../base/localize.ts';
import type { CheckSettings } from '../../engine/check.ts';
import type { CheckVerdict, Report } from '../../engine/diagnose.ts';
import type { Finding, Severity } from '../../model/finding.ts';
import { idsOf } from '../../model/former-check-ids.ts';

/** Gives a finding that moved to another check the severity set for its former one, unless the present one has a setting. */
export function withFormerSeverities(report: Report, settings: CheckSettings): Report {
	const settingOf = (check: string): Severity | 'off' | undefined =>
		idsOf(check)
			.map(id => settings.severity[id])
			.find(each => each !== undefined);
	const adjusted = (finding: Finding): Finding[] => {
		const severity = finding.formerCheck === undefined ? undefined : settingOf(finding.formerCheck);
		return severity === 'off' ? [] : [severity ? { ...finding, severity } : finding];
	};
	const verdicts = report.verdicts.map(({ check, verdict }): CheckVerdict => {
		if (verdict.kind !== 'failed' || settingOf(check) !== undefined) {
			return { check, verdict };
		}
		const findings = verdict.findings.flatMap(adjusted);
		if (findings.length > 0) {
			return { check, verdict: { ...verdict, findings } };
		}
		if (verdict.reason !== undefined) {
			return { check, verdict: { kind: 'unknown', missing: [], reason: verdict.reason } };
		}
		return { check, verdict: { kind: 'notApplicable', reason: t('quorum.severity disables its findings.') } };
	});
	return { ...report, verdicts };
}
