import {
	CodeActionKind,
	type CodeAction,
	type CodeActionContext,
	type CodeActionProvider,
	type Range,
	type TextDocument,
} from 'vscode';
import type { FileFindings } from './file-findings.ts';
import { diagnosticOf } from './finding-diagnostics.ts';
import type { Together } from './together.ts';
import type { Understood } from './understood.ts';

/** Quick fixes for findings, individually or all at once. */
export class Fixes implements CodeActionProvider {
	static readonly fixAll = CodeActionKind.SourceFixAll.append('quorum');
	static readonly migrate = CodeActionKind.RefactorRewrite.append('quorum');
	static readonly kinds = [CodeActionKind.QuickFix, Fixes.fixAll, Fixes.migrate];
	readonly #findings: FileFindings;
	readonly #understood: Understood;
	readonly #together: Together;

	constructor(findings: FileFindings, understood: Understood, together: Together) {
		this.#findings = findings;
		this.#understood = understood;
		this.#together = together;
	}

	/** Only the fixes at the cursor are tried, and only when VS Code asks: typing does not wait for them. */
	async provideCodeActions(document: TextDocument, range: Range, context: CodeActionContext): Promise<CodeAction[]> {
		const isAsked = (kind: CodeActionKind) => !context.only || context.only.contains(kind);
		// Does not use the findings: a file can be saved before its last change was checked.
		const isAll = context.only?.contains(Fixes.fixAll) === true;
		const here = isAsked(CodeActionKind.QuickFix)
			? this.#findings.of(document).filter(finding => finding.fix && diagnosticOf(finding)?.range.intersection(range))
			: [];
		const isOld = isAsked(Fixes.migrate) && isOfOldKubeadm(document);
		const { version } = document;
		const file = isAll || isOld || here.length > 0 ? await this.#understood.of(document) : undefined;
		if (!file) {
			return [];
		}
		const [{ disabledIfUnsafe, fixAllOf, migrationsOf, quickFixesOf }, others] = await Promise.all([
			import('./code-actions.ts'),
			this.#together.around(document, file),
		]);
		if (document.version !== version) {
			return [];
		}
		const actions = isAll ? fixAllOf(document, file, others, Fixes.fixAll) : quickFixesOf(document, file, others, here);
		if (isOld && !isAll) {
			actions.push(...migrationsOf(document, file, others, Fixes.migrate));
		}
		return disabledIfUnsafe(document, actions);
	}
}

function isOfOldKubeadm(document: TextDocument): boolean {
	return /\bkubeadm\.k8s\.io\/v1beta[123]\b/.test(document.getText());
}
