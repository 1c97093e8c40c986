import { CodeLens, type Range, type TextDocument } from 'vscode';
import { explain, type ExplainedCause } from '../../../engine/explain.ts';
import { findingsOf } from '../../../engine/report.ts';
import type { Finding } from '../../../model/finding.ts';
import type { App } from '../../app.ts';
import type { FindingAction } from '../../findings/finding-action.ts';
import { findFixAction } from '../../findings/fix-action.ts';
import { findDiagnosed, type DiagnosedFile } from './diagnosed-file.ts';
import { listEditActions } from './editable-files.ts';
import { readDrafts } from './node-drafts.ts';
import { draftScheme } from './schemes.ts';

interface Problem {
	readonly about: Finding | ExplainedCause;
	/** In the document, from 1. */
	readonly line: number;
	readonly fix: FindingAction | undefined;
}

/** For the lightbulb in a file of a node: the fixes of the cards for these lines, also where lint has the marker. */
export async function listFixesAt(app: App, document: TextDocument, range: Range): Promise<FindingAction[]> {
	const draft = document.uri.scheme === draftScheme ? (await readDrafts(app)).at(document.uri) : undefined;
	const diagnosed = findDiagnosed(app, document, draft);
	return (diagnosed ? listProblems(diagnosed) : [])
		.filter(({ line }) => line > range.start.line && line <= range.end.line + 1)
		.flatMap(({ fix }) => fix ?? []);
}

/** VS Code has no quick fixes in a read-only editor, so the view of a file has the actions above the line of a fault. */
export function listViewLenses(app: App, document: TextDocument): CodeLens[] {
	const diagnosed = findDiagnosed(app, document);
	if (!diagnosed) {
		return [];
	}
	const faults = listProblems(diagnosed).filter(
		({ about, line, fix }) =>
			line <= document.lineCount && (fix !== undefined || 'cause' in about || about.severity === 'error'),
	);
	return [...new Set(faults.map(({ line }) => line))].flatMap(line => {
		const fix = faults.find(each => each.line === line && each.fix)?.fix;
		return [...(fix ? [fix] : []), ...listEditActions(diagnosed.run, { file: diagnosed.name, line })].map(
			({ title, command, args }) =>
				new CodeLens(document.lineAt(line - 1).range, { title, command, arguments: [...args] }),
		);
	});
}

function listProblems(diagnosed: DiagnosedFile): Problem[] {
	const { run, name } = diagnosed;
	return [...explain(run.report).causes, ...findingsOf(run.report)].flatMap(about => {
		const line = about.location?.file === name ? diagnosed.follow(about.location.line) : undefined;
		return line === undefined ? [] : [{ about, line, fix: findFixAction(run, about) }];
	});
}
