import { defaultSettings } from '../../engine/check.ts';
import { findingsOf, type Report } from '../../engine/report.ts';
import type { FileErrors } from '../../model/derived-facts.ts';
import type { CertificateFile } from '../../model/facts.ts';
import { nodeOf, specsOf, type ManifestSet } from '../parse/index.ts';
import { withTriedFixes } from './fix-files.ts';
import { lintParsed } from './lint.ts';

/** The errors in the user's files of a cluster. */
export function findOwnFileErrors(set: ManifestSet, now: number, all: readonly CertificateFile[]): FileErrors {
	const specs = specsOf(set);
	const certificateFiles = all.filter(each => specs.some(({ document }) => document === each.document));
	const options = { settings: defaultSettings, targets: {}, now, certificateFiles };
	const staticPods = specs.flatMap(({ document }) => {
		const node = nodeOf(document, set);
		return node === undefined ? [] : [{ document, node }];
	});
	return { ...errorsIn(withTriedFixes(lintParsed(set.files, options), options).report), staticPods };
}

function errorsIn(report: Report): FileErrors {
	const errors = findingsOf(report).filter(({ severity }) => severity === 'error');
	const crashes = (report.crashed ?? []).map(id => [id, report.notes.find(note => note.includes(id)) ?? ''] as const);
	return { errors: errors.map(finding => ({ finding })), staticPods: [], crashes: Object.fromEntries(crashes) };
}
