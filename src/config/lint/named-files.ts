import { t } from '../../base/localize.ts';
import { jsonIn } from '../../base/stored-format.ts';
import type { ManifestSet, SourceFile } from '../parse/index.ts';

/** Whether a file that the user has named could not be read. A template or invalid YAML was read. */
export function hasUnreadFile({ files }: ManifestSet, named: ReadonlySet<string>): boolean {
	return files
		.filter(({ source }) => named.has(source.path))
		.some(
			({ source, problems }) =>
				isBrokenJson(source) || problems.some(({ kind }) => kind === 'withheld' || kind === 'unreadable'),
		);
}

/** One sentence for each named `.json` file that is not JSON. Its content may not show what it is meant to be. */
export function listBrokenJson(files: readonly SourceFile[], named: ReadonlySet<string>): string[] {
	return files
		.filter(file => named.has(file.path) && isBrokenJson(file))
		.map(({ path, text }) =>
			text.trim() === ''
				? t('{0} is empty.', path)
				: t('{0} is not valid JSON. Look for a comment, a Markdown fence, or a missing or extra comma.', path),
		);
}

function isBrokenJson({ path, text, whyNotRead }: SourceFile): boolean {
	return /\.json$/i.test(path) && whyNotRead === undefined && jsonIn(text) === undefined;
}
