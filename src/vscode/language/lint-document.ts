import type { TextDocument } from 'vscode';
import type { KeptFindings } from '../../config/editor/kept-findings.ts';
import { idsOfSeveral } from '../../config/lint/lint-together.ts';
import { lintParsed } from '../../config/lint/lint.ts';
import { placeAnew } from '../../config/lint/place.ts';
import { parseFile, type ParsedFile } from '../../config/parse/index.ts';
import { findingsOf } from '../../engine/report.ts';
import type { Finding } from '../../model/finding.ts';
import { lintOptions } from './finding-diagnostics.ts';

export { KeptFindings } from '../../config/editor/kept-findings.ts';

/** The findings to show in the current version of a document. `together`: those of the last comparison with other files. */
export function findingsIn(
	document: TextDocument,
	file: ParsedFile | undefined,
	together: readonly Finding[] | undefined,
	kept: KeptFindings,
): readonly Finding[] {
	return kept.next({ text: document.getText(), file, findings: file ? lintFile(file, together) : [] }, text => {
		const other = parseFile({ path: document.uri.toString(), text });
		return { text, file: other, findings: lintFile(other, undefined) };
	});
}

/** Findings from the comparison are slightly older; their positions are adjusted until the next one, if the file can be read. */
function lintFile(file: ParsedFile, together: readonly Finding[] | undefined): readonly Finding[] {
	const { report, set } = lintParsed([file], lintOptions());
	const alone = findingsOf(report);
	return together && file.problems.length === 0
		? [...alone.filter(({ check }) => !idsOfSeveral.has(check)), ...placeAnew(together, set)]
		: alone;
}
