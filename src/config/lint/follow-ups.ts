import type { CheckSettings } from '../../engine/check.ts';
import { diagnose, findingsOf, type CheckVerdict, type Report } from '../../engine/diagnose.ts';
import type { ConfigDocument, Facts } from '../../model/facts.ts';
import { severities, type Finding } from '../../model/finding.ts';
import { t } from '../../base/localize.ts';
import { configChecks } from '../checks/index.ts';
import { findStructureMistakes, repairDocuments } from './repair-documents.ts';

/** Each repair copies a part of a tree. */
const maxMistakes = 500;

/**
 * Removes the findings that only follow from a mistake of structure, such as "token is required" beside the unknown
 * field "tokne". The failed checks run again on the documents as they were meant; what they no longer find is removed.
 */
export function withoutFollowUps(
	report: Report,
	facts: Partial<Facts> & { readonly documents: readonly ConfigDocument[] },
	settings: CheckSettings,
): Report {
	const findings = findingsOf(report);
	const mistakes = new Set(findStructureMistakes(findings));
	if (mistakes.size === 0 || mistakes.size > maxMistakes || mistakes.size === findings.length) {
		return report;
	}
	const bundles = new Map(facts.documents.map(({ id, bundle }) => [id, bundle]));
	const findBundle = ({ subject }: Finding): string | undefined =>
		subject.kind === 'file' ? bundles.get(subject.document) : undefined;
	const mistakesIn = Map.groupBy(mistakes, findBundle);
	// An error never hides behind a warning.
	const mayFollow = (finding: Finding): boolean =>
		!mistakes.has(finding) &&
		(mistakesIn.get(findBundle(finding)) ?? []).some(
			({ severity }) => severities.indexOf(severity) <= severities.indexOf(finding.severity),
		);
	const ids = new Set(findings.filter(mayFollow).map(({ check }) => check));
	const checks = configChecks.filter(({ id }) => ids.has(id));
	const repaired = { ...facts, documents: repairDocuments(facts.documents, [...mistakes]) };
	const again = diagnose(checks, { facts: repaired, gaps: {} }, settings, { name: '', takenAt: 0 });
	const remaining = new Set(findingsOf(again).map(toPlaceKey));
	const isKept = (finding: Finding): boolean =>
		!mayFollow(finding) || remaining.has(toPlaceKey(finding)) || again.crashed?.includes(finding.check) === true;
	return { ...report, verdicts: report.verdicts.map(verdict => keepFindings(verdict, isKept)) };
}

/** Without the message, which can change with the repair. */
function toPlaceKey({ check, anchor, subject }: Finding): string {
	return JSON.stringify([check, anchor ?? subject]);
}

function keepFindings({ check, verdict }: CheckVerdict, isKept: (finding: Finding) => boolean): CheckVerdict {
	if (verdict.kind !== 'failed') {
		return { check, verdict };
	}
	const findings = verdict.findings.filter(isKept);
	const reason = t('The result depends on a field that has another finding.');
	return { check, verdict: findings.length > 0 ? { ...verdict, findings } : { kind: 'notApplicable', reason } };
}
