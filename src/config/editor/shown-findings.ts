import { findingsOf } from '../../engine/report.ts';
import type { Finding } from '../../model/finding.ts';
import { dependsOnPatches, idsOfSeveral } from '../lint/lint-together.ts';
import { lintParsed, type LintOptions } from '../lint/lint.ts';
import { placeAnew } from '../lint/place.ts';
import { parseFile, type ParsedFile, type SourceFile } from '../parse/index.ts';
import { holdNewFindings, type Shown } from './held-findings.ts';
import { KeptFindings } from './kept-findings.ts';
import type { Typing } from './typing.ts';

export interface EditorContext {
	readonly options: LintOptions;
	/** The findings of the last comparison with other files. */
	readonly compared?: readonly Finding[] | undefined;
	readonly typing?: Typing | undefined;
}

/** The findings that an editor shows in one document, from version to version. */
export class ShownFindings {
	readonly #kept = new KeptFindings();
	#shown: Shown | undefined;

	/** `file` is undefined if the text is not a supported file. */
	next(source: SourceFile, file: ParsedFile | undefined, state: EditorContext): readonly Finding[] {
		// New findings would wait, and there is none that the key could fix.
		if (state.typing && !state.typing.isNewLine && this.#shown?.marks.length === 0) {
			return [];
		}
		const { text } = source;
		const found = this.#kept.next({ text, file, findings: file ? lintFile(file, state) : [] }, other => {
			const parsed = parseFile({ ...source, text: other });
			return { text: other, file: parsed, findings: lintFile(parsed, { options: state.options }) };
		});
		this.#shown = holdNewFindings(this.#shown, text, found, state.typing);
		return this.#shown.findings;
	}
}

/** Findings from the comparison are slightly older; their positions are adjusted until the next one, if the file can be read. */
function lintFile(file: ParsedFile, { options, compared }: EditorContext): readonly Finding[] {
	const { report, set } = lintParsed([file], options);
	const alone = findingsOf(report);
	const isCompared = ({ check }: Finding): boolean => idsOfSeveral.has(check) || dependsOnPatches(file, check);
	return compared && file.problems.length === 0
		? [...alone.filter(each => !isCompared(each)), ...placeAnew(compared.filter(isCompared), set)]
		: alone;
}
