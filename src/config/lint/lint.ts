import { configChecks } from '../checks/index.ts';
import type { CheckSettings } from '../../engine/check.ts';
import { diagnose, type Report } from '../../engine/diagnose.ts';
import type { CertificateFile, Facts, Targets } from '../../model/facts.ts';
import type { Finding, Verdict } from '../../model/finding.ts';
import { t } from '../../base/localize.ts';
import {
	configDocumentsOf,
	manifestSetOf,
	problemsOf,
	parseFile,
	type ManifestSet,
	type ParsedFile,
	type SourceFile,
} from '../parse/index.ts';
import { withDecidedFixes } from './automatic-fixes.ts';
import { withFormerSeverities } from './former-severities.ts';
import { lintedWorkspace, placeInWorkspace, uncheckedFilesOf } from './place.ts';
import { secretsOf, withoutDocumentSecrets } from './secrets.ts';

export interface LintOptions {
	readonly settings: CheckSettings;
	/** Versions for files that do not specify them. */
	readonly targets: Targets;
	/** Current time in milliseconds since 1970. */
	readonly now: number;
	/** Certificates that the files refer to; missing if they were not read. */
	readonly certificateFiles?: readonly CertificateFile[];
}

export interface LintRun {
	readonly report: Report;
	readonly facts: Partial<Facts>;
	readonly set: ManifestSet;
	/** Whether a file could not be read or parsed. Not for templates, which become configuration only when rendered. */
	readonly isUnreadable: boolean;
}

/** Lints files without sending requests. Findings have their location; suppressed ones are omitted. */
export function lint(files: readonly SourceFile[], options: LintOptions, skipped: readonly string[] = []): LintRun {
	return lintParsed(
		files.map(file => parseFile(file)),
		options,
		skipped,
	);
}

/** `lint` for parsed files, so that unchanged files need not be parsed again. */
export function lintParsed(
	files: readonly ParsedFile[],
	options: LintOptions,
	skipped: readonly string[] = [],
): LintRun {
	const set = manifestSetOf(files);
	const { targets, now, certificateFiles } = options;
	const facts = { documents: configDocumentsOf(set), targets, now, ...(certificateFiles && { certificateFiles }) };
	const isNothing = !facts.documents.some(({ kind }) => !/^(?:other\/|empty$)/.test(kind));
	const isUnreadable = skipped.length > 0 || problemsOf(set).some(({ kind }) => kind === 'unreadable');
	const uncheckedFiles = uncheckedFilesOf(set, skipped);
	const notes = isNothing && uncheckedFiles.length === 0 ? [t('No control plane configuration files found.')] : [];
	const about = { name: '', takenAt: options.now, notes, secrets: () => facts.documents.flatMap(secretsOf) };
	const judged = diagnose(configChecks, { facts, gaps: {} }, options.settings, about);
	const decided = withDecidedFixes(judged, files, facts.documents, targets);
	const report = withoutDocumentSecrets(withFormerSeverities(decided, options.settings), facts.documents);
	const placed = placeInWorkspace(
		isNothing ? withoutPassed(report, isUnreadable) : onceInEachFile(report, set),
		lintedWorkspace(set, skipped),
	);
	return { report: uncheckedFiles.length > 0 ? { ...placed, uncheckedFiles } : placed, facts, set, isUnreadable };
}

/** If all documents of a file have the same version, one finding is enough. */
const aboutVersions = new Set(['config/cluster-api-version-old', 'config/etcd-version-with-known-bug']);

function onceInEachFile(report: Report, { files }: ManifestSet): Report {
	const fileOfDocument = new Map(files.flatMap(file => file.configs.map(({ id }) => [id, file] as const)));
	const fileOf = (finding: Finding): Finding | ParsedFile => {
		const { severity, fix, subject } = finding;
		return (severity === 'info' && !fix && subject.kind === 'file' && fileOfDocument.get(subject.document)) || finding;
	};
	const firstOfEach = (findings: readonly Finding[]): Finding[] =>
		[...Map.groupBy(findings, fileOf).values()].flatMap(same => same.slice(0, 1));
	const verdicts = report.verdicts.map(({ check, verdict }) => ({
		check,
		verdict:
			verdict.kind === 'failed' && aboutVersions.has(check)
				? { ...verdict, findings: firstOfEach(verdict.findings) }
				: verdict,
	}));
	return { ...report, verdicts };
}

/** Without documents, no check passed, even if it would pass for an empty list. */
function withoutPassed(report: Report, isUnreadable: boolean): Report {
	const verdict: Verdict = isUnreadable
		? { kind: 'unknown', missing: ['documents'], reason: t('The files could not be parsed.') }
		: { kind: 'notApplicable', reason: t('No files of this kind found.') };
	return { ...report, verdicts: report.verdicts.map(({ check }) => ({ check, verdict })) };
}
