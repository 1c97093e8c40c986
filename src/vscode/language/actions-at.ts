import {
	CodeAction,
	CodeActionKind,
	Hover,
	MarkdownString,
	type Diagnostic,
	type TextDocument,
	type Uri,
} from 'vscode';
import { t } from '../../base/localize.ts';
import { describeProposal } from '../../config/editor/proposal-title.ts';
import type { Finding } from '../../model/finding.ts';
import { commandLink, pageCommands } from '../page/command-link.ts';
import type { FindingAction } from '../findings/finding-action.ts';
import { actionsOf } from '../findings/finding-actions.ts';
import { findMarked } from '../findings/live-markers.ts';
import { draftScheme } from '../nodes/edit/schemes.ts';
import { ignoringEdit } from './ignoring-edit.ts';
import { knownValueAction } from './known-value.ts';
import { isGenerated } from './ours.ts';

/** The hover has these, too. */
const notAtLightbulb = new Set<string>([pageCommands.ignore, pageCommands.copy, pageCommands.check]);

/**
 * For the markers at the cursor: what changes the files, what repairs the cluster, one explanation, and comments to ignore them.
 * The actions for the line of a node's file come first.
 */
export function actionsAt(
	document: TextDocument,
	diagnostics: readonly Diagnostic[],
	ofNode: readonly FindingAction[],
): CodeAction[] {
	const sorted = diagnostics.toSorted((a, b) => a.severity - b.severity);
	const repairs = sorted.flatMap(diagnostic =>
		listLiveActions(diagnostic, document.uri)
			.filter(({ command }) => !notAtLightbulb.has(command))
			.map((action, index) =>
				Object.assign(commandAction(action, diagnostic), { isPreferred: index === 0 && isChange(action) }),
			),
	);
	const explain = sorted
		.slice(0, 1)
		.map(first => commandAction({ title: t('Explain'), command: pageCommands.check, args: [checkOf(first)] }, first));
	const ignoring = isGenerated(document.uri) ? [] : sorted.flatMap(each => ignoreAction(document, each) ?? []);
	const known = isGenerated(document.uri) ? [] : sorted.flatMap(each => knownValueAction(document, each) ?? []);
	return withoutRepeated([
		...known,
		...ofNode.map(action => commandAction(action, sorted[0])),
		...repairs,
		...explain,
		...ignoring,
	]);
}

/** The actions for findings of a cluster as links, one line for each marker. */
export function actionsHover(uri: Uri, diagnostics: readonly Diagnostic[]): Hover | undefined {
	const live = diagnostics.filter(findMarked);
	const lines = live.map(diagnostic => {
		const actions = listLiveActions(diagnostic, uri);
		const line = new MarkdownString();
		for (const [index, { title, command, args }] of actions.entries()) {
			line.appendMarkdown(index > 0 ? ' · [' : '[').appendText(title);
			line.appendMarkdown(`](<${commandLink(command, ...args)}>)`);
		}
		line.isTrusted = { enabledCommands: actions.map(({ command }) => command) };
		return live.length > 1 ? line.appendMarkdown(` (${checkOf(diagnostic)})`) : line;
	});
	return lines.length > 0 ? new Hover(lines) : undefined;
}

/** The actions of the cluster page. Here, the change of the files is first, and says what it does. */
function listLiveActions(diagnostic: Diagnostic, uri: Uri): FindingAction[] {
	const marked = findMarked(diagnostic);
	if (!marked) {
		return [];
	}
	const actions = marked.findings.flatMap(finding =>
		actionsOf(marked.run, finding).flatMap(action => (isChange(action) ? listChanges(action, finding) : [action])),
	);
	const useful = actions.filter(({ command }) => command !== pageCommands.editNodeFile || uri.scheme !== draftScheme);
	return withoutRepeated(useful).sort((a, b) => Number(isChange(b)) - Number(isChange(a)));
}

/** The change of the marked file alone, and then that of all files. */
function listChanges(ofAll: FindingAction, { proposal, change, location }: Finding): FindingAction[] {
	if (!proposal || !change) {
		return [ofAll];
	}
	if (!location || !change.files.includes(location.file)) {
		return [{ ...ofAll, title: describeProposal(proposal, change.files.length) }];
	}
	const here = { ...ofAll, title: describeProposal(proposal, 1), args: [...ofAll.args, location.file] };
	return change.files.length > 1 ? [here, ofAll] : [here];
}

function isChange({ command }: FindingAction): boolean {
	return command === pageCommands.change;
}

function withoutRepeated<T extends { readonly title: string }>(actions: readonly T[]): T[] {
	return actions.filter(({ title }, index) => actions.findIndex(each => each.title === title) === index);
}

function checkOf({ code }: Diagnostic): string {
	return String(typeof code === 'object' ? code.value : code);
}

function commandAction(from: FindingAction, diagnostic?: Diagnostic): CodeAction {
	const action = codeAction(from.title, diagnostic);
	action.command = { title: from.title, command: from.command, arguments: [...from.args] };

	return action;
}

function ignoreAction(document: TextDocument, diagnostic: Diagnostic): CodeAction | undefined {
	const checks = new Set(findMarked(diagnostic)?.findings.map(({ check }) => check) ?? [checkOf(diagnostic)]);
	const edit = ignoringEdit(document, diagnostic.range.start.line, [...checks].join(', '));
	return edit && { ...codeAction(t('Ignore {0} here', checkOf(diagnostic)), diagnostic), edit };
}

function codeAction(title: string, diagnostic: Diagnostic | undefined): CodeAction {
	const action = new CodeAction(title, CodeActionKind.QuickFix);
	action.diagnostics = diagnostic ? [diagnostic] : [];
	return action;
}
