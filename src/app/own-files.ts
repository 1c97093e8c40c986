import { ownSpecsOf, sortFiles, type Said } from '../config/belonging/sort-files.ts';
import { findOwnFileErrors } from '../config/lint/file-errors.ts';
import type { ManifestSet } from '../config/parse/index.ts';
import type { CertificateFile, Facts } from '../model/facts.ts';
import type { OwnFiles } from './diagnosis.ts';

/** `saidFor` returns what the user has said about the files, for the cluster of the facts. */
export function ownFilesIn(
	set: ManifestSet,
	saidFor: (facts: Partial<Facts>) => Said,
	certificateFiles: readonly CertificateFile[] = [],
): OwnFiles {
	return {
		specs: facts => ownSpecsOf(set, facts, saidFor(facts)),
		errors: (facts, settings) =>
			findOwnFileErrors(sortFiles(set, facts, saidFor(facts)).own, settings, facts.now ?? 0, certificateFiles),
	};
}
