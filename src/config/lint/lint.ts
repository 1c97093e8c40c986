import { forFrontEnd } from '../../base/front-end.ts';
import { minorOf, parseVersion } from '../../base/version.ts';
import { kubernetesIn } from '../analysis/kubernetes-in.ts';
import { configChecks } from '../checks/index.ts';
import type { CheckSettings } from '../../engine/check.ts';
import { diagnose, type Report } from '../../engine/diagnose.ts';
import type { CertificateFile, ConfigDocument, Facts, Targets } from '../../model/facts.ts';
import { severities, type Finding, type Verdict } from '../../model/finding.ts';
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
import { capFinding } from './cap-findings.ts';
import { findHome } from './document-homes.ts';
import { withoutFollowUps } from './follow-ups.ts';
import { withMigrationRefusals } from './migration-refusals.ts';
import { onceInFile } from './once-in-file.ts';
import { withPatchFindings } from './patch-findings.ts';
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
	/** Whether no file has a document that a check reads. */
	readonly isNothing: boolean;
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
	const about = {
		name: '',
		takenAt: options.now,
		notes: [...notes, ...noteOwnVersions(facts.documents, targets)],
		secrets: () => facts.documents.flatMap(secretsOf),
	};
	const judged = withoutFollowUps(
		diagnose(configChecks, { facts, gaps: {} }, options.settings, about),
		facts,
		options.settings,
	);
	const patched = withPatchFindings(judged, facts.documents, targets, options.settings);
	const decided = withDecidedFixes(withMigrationRefusals(patched, files, targets), files, facts.documents, targets);
	const report = withoutDocumentSecrets(decided, facts.documents);
	const placed = placeInWorkspace(
		isNothing ? withoutPassed(report, isUnreadable) : weighFindings(report, set),
		lintedWorkspace(set, skipped),
	);
	return {
		report: uncheckedFiles.length > 0 ? { ...placed, uncheckedFiles } : placed,
		facts,
		set,
		isUnreadable,
		isNothing,
	};
}

function noteOwnVersions(documents: readonly ConfigDocument[], { kubernetes = '' }: Targets): string[] {
	const given = parseVersion(kubernetes);
	const isOther = given && documents.some(each => (kubernetesIn(each)?.minor ?? given.minor) < given.minor);
	return isOther
		? [
				forFrontEnd({
					commandLine: t(
						'Files with a version of their own were checked for that version. To check them for {0}, run `quorum upgrade-check --to VERSION FILE`.',
						minorOf(given),
					),
					editor: t(
						'Files with a version of their own were checked for that version. To check them for {0}, run Check Upgrade.',
						minorOf(given),
					),
				}),
			]
		: [];
}

/** What rules cannot know from one document: whether its findings are certain, and whether the file already has them. */
export function weighFindings(report: Report, { files }: ManifestSet): Report {
	const weigh = (findings: readonly Finding[]): Finding[] =>
		onceInFile(
			findings.map(finding => capFinding(finding, findHome(finding, files)?.document)),
			finding => findHome(finding, files)?.file.source.path,
		).sort((a, b) => severities.indexOf(a.severity) - severities.indexOf(b.severity));
	const verdicts = report.verdicts.map(({ check, verdict }) => ({
		check,
		verdict: verdict.kind === 'failed' ? { ...verdict, findings: weigh(verdict.findings) } : verdict,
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
