import { CodeAction, CodeActionKind, Hover, MarkdownString, type Diagnostic, type TextDocument } from 'vscode';
import { findingsOf } from '../../engine/report.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { actionsOf, type FindingAction } from '../finding-actions.ts';
import { ignoringEdit } from './ignoring-edit.ts';
import { liveMessageOf } from '../live-markers.ts';
import { commandLink } from '../command-link.ts';

/** The actions of the cluster page for the findings at a line, and those that fit every problem of a file. */
export function actionsAt(app: App, document: TextDocument, diagnostics: readonly Diagnostic[]): CodeAction[] {
	return diagnostics.flatMap(diagnostic => {
		const check = checkOf(diagnostic);
		const found = liveActions(app, check, diagnostic.message) ?? [
			{ title: t('Explain'), command: 'quorum.showCheck', args: [check] },
		];
		const isReadOnly = document.uri.scheme === 'quorum';
		const ignoring = isReadOnly ? undefined : ignoringEdit(document, diagnostic.range.start.line, check);
		return [
			...found
				.filter(({ command }) => command !== 'quorum.ignoreFinding')
				.map(action => ({
					...codeAction(`${action.title} (${check})`, diagnostic),
					command: commandOf(action),
					isPreferred: action.isMain ?? false,
				})),
			...(ignoring ? [{ ...codeAction(t('Ignore {0} here', check), diagnostic), edit: ignoring }] : []),
		];
	});
}

/** The actions for findings of a cluster as links, one line for each finding. */
export function actionsHover(app: App, diagnostics: readonly Diagnostic[]): Hover | undefined {
	const lines = diagnostics.flatMap(diagnostic => {
		const actions = liveActions(app, checkOf(diagnostic), diagnostic.message) ?? [];
		const links = actions.map(({ title, command, args }) => `[${title}](<${commandLink(command, ...args)}>)`);
		const line = new MarkdownString(`${links.join(' · ')} (${checkOf(diagnostic)})`);
		line.isTrusted = { enabledCommands: actions.map(({ command }) => command) };
		return actions.length > 0 ? [line] : [];
	});
	return lines.length > 0 ? new Hover(lines) : undefined;
}

function checkOf({ code }: Diagnostic): string {
	return String(typeof code === 'object' ? code.value : code);
}

function liveActions(app: App, check: string, message: string): readonly FindingAction[] | undefined {
	for (const run of app.clusters.runs()) {
		const finding = findingsOf(run.report).find(each => each.check === check && message === liveMessageOf(run, each));
		if (finding) {
			return actionsOf(run, finding);
		}
	}
	return undefined;
}

function codeAction(title: string, diagnostic: Diagnostic): CodeAction {
	const action = new CodeAction(title, CodeActionKind.QuickFix);
	action.diagnostics = [diagnostic];
	return action;
}

function commandOf({ title, command, args }: FindingAction) {
	return { title, command, arguments: [...args] };
}
