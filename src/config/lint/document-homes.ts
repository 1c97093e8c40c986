import { memoize } from '../../base/memoize.ts';
import type { ConfigDocument } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import type { ParsedFile } from '../parse/index.ts';

export interface Home {
	readonly file: ParsedFile;
	readonly document: ConfigDocument;
}

const indexHomes = memoize(
	(files: readonly ParsedFile[]) =>
		new Map(files.flatMap(file => file.configs.map(document => [document.id, { file, document }] as const))),
);

/** The document that a finding is about, and its file. */
export function findHome({ subject }: Finding, files: readonly ParsedFile[]): Home | undefined {
	return subject.kind === 'file' ? indexHomes(files).get(subject.document) : undefined;
}
