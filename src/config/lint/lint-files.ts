import { mayBePatch } from '../analysis/patch-names.ts';
import { cleanPath } from '../kubeadm/value.ts';
import { readCertificateFiles } from '../node/certificate-files.ts';
import { findPatchFolders } from '../node/patches-beside.ts';
import { maxFileBytes, readWorkspace, type WorkspaceFiles } from '../node/workspace.ts';
import { finish } from '../../base/node/yielding.ts';
import { configChecks } from '../checks/index.ts';
import { formats } from '../../report/index.ts';
import { toLintText } from '../../report/lint-text.ts';
import {
	certificatePathsOf,
	manifestSetOf,
	parseFile,
	withinMemory,
	type ParsedFile,
	type SourceFile,
} from '../parse/index.ts';
import { withTriedFixes } from './fix-files.ts';
import { lintParsed, type LintOptions, type LintRun } from './lint.ts';

export { withinMemory } from '../parse/index.ts';
export { targetVersion } from './target-version.ts';

/** Reads the files in some paths, and lists those that were skipped. Throws `ExpectedError` for a missing path. */
export async function readLintFiles(
	paths: readonly string[],
	signal: AbortSignal,
	excluded: readonly string[] = [],
	keeps?: (text: string, path: string) => boolean,
): Promise<WorkspaceFiles> {
	const read = await readWorkspace(paths, signal, maxFileBytes.lint, excluded, keeps);
	// A file that is named alone is judged with its patches, as in a run on its folder.
	const folders = await findPatchFolders(read.files.filter(({ path }) => paths.includes(path)));
	const beside = await readWorkspace(folders, signal, maxFileBytes.lint, excluded, (_text, path) => mayBePatch(path));
	const known = new Set(read.files.map(({ path }) => cleanPath(path)));
	return { ...read, files: [...read.files, ...beside.files.filter(({ path }) => !known.has(cleanPath(path)))] };
}

/** Lints files, and the certificates that they refer to if they are in the same paths. */
export async function lintFiles(
	files: readonly SourceFile[],
	paths: readonly string[],
	options: LintOptions,
	skipped: readonly string[],
	signal: AbortSignal,
	onFile?: (file: SourceFile) => void,
): Promise<LintRun> {
	const parsed = await finish(parsing(withinMemory(files), onFile), signal, 1);
	const certificateFiles = await readCertificateFiles(certificatePathsOf(manifestSetOf(parsed)), paths, signal);
	return withTriedFixes(lintParsed(parsed, { ...options, certificateFiles }, skipped), options);
}

function* parsing(files: readonly SourceFile[], onFile?: (file: SourceFile) => void): Generator<void, ParsedFile[]> {
	const parsed: ParsedFile[] = [];
	for (const file of files) {
		onFile?.(file);
		parsed.push(parseFile(file));
		yield;
	}
	return parsed;
}

/** `quorum` is the version of this program. */
export function renderLint({ report, facts }: LintRun, format: 'text' | 'json' | 'sarif', quorum: string): string {
	return format === 'text' ? toLintText(report) : formats[format]({ report, facts, checks: configChecks }, quorum);
}
