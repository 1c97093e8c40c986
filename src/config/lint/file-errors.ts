import type { CheckSettings } from '../../engine/check.ts';
import { findingsOf, type Report } from '../../engine/report.ts';
import type { FileError, FileErrors } from '../../model/derived-facts.ts';
import type { CertificateFile } from '../../model/facts.ts';
import type { Finding, Severity } from '../../model/finding.ts';
import { nodeOf, specsOf, type ManifestSet, type ParsedFile } from '../parse/index.ts';
import { withTriedFixes } from './fix-files.ts';
import { lintParsed } from './lint.ts';
import { findRefusal } from './refusals.ts';
import { findUnreadablePods } from './unreadable-pods.ts';

/** The errors in the user's files of a cluster. */
export function findOwnFileErrors(
	set: ManifestSet,
	settings: CheckSettings,
	now: number,
	all: readonly CertificateFile[],
): FileErrors {
	const specs = specsOf(set);
	const certificateFiles = all.filter(each => specs.some(({ document }) => document === each.document));
	const options = { settings, targets: {}, now, certificateFiles };
	const { report } = withTriedFixes(lintParsed(set.files, options), options);
	const staticPods = specs.flatMap(spec => {
		const node = nodeOf(spec.document, set);
		return node === undefined ? [] : [{ ...spec, node }];
	});
	return {
		errors: errorsIn(report).map(each => describeError(each, set.files)),
		staticPods: [...staticPods, ...findUnreadablePods(errorsIn(report), set)],
		crashes: crashesIn(report),
	};
}

/** The errors in the files of one host. Their texts lack secrets, so no finding has a fix, and a removed value is not judged. */
export function findHostFileErrors(files: readonly ParsedFile[], settings: CheckSettings, now: number): FileErrors {
	const { report } = lintParsed(files, { settings, targets: {}, now });
	const describeAll = (severity: Severity): FileError[] =>
		findingsOf(report)
			.filter(finding => finding.severity === severity && !lineOf(finding, files).includes('(removed'))
			.map(({ fix, ...finding }) => ({ ...describeError(finding, files), fix }));
	return { errors: describeAll('error'), warnings: describeAll('warning'), staticPods: [], crashes: crashesIn(report) };
}

function errorsIn(report: Report): Finding[] {
	return findingsOf(report).filter(({ severity }) => severity === 'error');
}

function crashesIn({ crashed = [], verdicts }: Report): FileErrors['crashes'] {
	return verdicts.flatMap(({ check, verdict }) =>
		verdict.kind === 'unknown' && crashed.includes(check) ? { check, note: verdict.reason } : [],
	);
}

function lineOf({ location }: Finding, files: readonly ParsedFile[]): string {
	const text = files.find(({ source }) => source.path === location?.file)?.source.text;
	return text?.split('\n')[(location?.line ?? 0) - 1] ?? '';
}

function describeError(finding: Finding, files: readonly ParsedFile[]): FileError {
	const line = lineOf(finding, files);
	const firstWord = (text: string): string | undefined => /[a-z][\w-]{3,}/i.exec(text)?.[0];
	const refusedBy = findRefusal(finding);
	// The log of a refused handshake names no file.
	const word = refusedBy === 'peers' ? 'certificate' : firstWord(line.slice((finding.location?.column ?? 1) - 1));
	return { finding, refusedBy, key: firstWord(line), word };
}
