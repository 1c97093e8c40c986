import {
	CodeAction,
	CodeActionKind,
	CodeActionTriggerKind,
	window,
	workspace,
	WorkspaceEdit,
	type CancellationToken,
	type CodeActionContext,
	type CodeActionProvider,
	type Range,
	type TextDocument,
} from 'vscode';
import { t } from '../../base/localize.ts';
import { memoize } from '../../base/memoize.ts';
import type { FileFindings } from './file-findings.ts';
import { diagnosticOf } from './finding-diagnostics.ts';
import { isOurs } from './ours.ts';
import type { ManifestKnowledge } from './restart/restart-question.ts';
import type { Together } from './together.ts';
import type { Understood } from './understood.ts';

/** Time for the answer to an earlier request, and for the cancellation of this one, to get through. */
const yieldMs = 10;

/** Quick fixes for findings, individually or all at once. */
export class Fixes implements CodeActionProvider {
	static readonly fixAll = CodeActionKind.SourceFixAll.append('quorum');
	static readonly fixAllCommand = 'quorum.applyAllFixes';
	static readonly askCommand = 'quorum.applyFixToManifest';
	static readonly migrate = CodeActionKind.RefactorRewrite.append('quorum');
	static readonly kinds = [CodeActionKind.QuickFix, Fixes.fixAll, Fixes.migrate];
	readonly #findings: FileFindings;
	readonly #understood: Understood;
	readonly #together: Together;
	readonly #manifests: ManifestKnowledge | undefined;

	constructor(findings: FileFindings, understood: Understood, together: Together, manifests?: ManifestKnowledge) {
		this.#findings = findings;
		this.#understood = understood;
		this.#together = together;
		this.#manifests = manifests;
	}

	/**
	 * VS Code asks for actions by itself after the cursor or a marker has changed, and then silently drops a Fix All that
	 * is still waiting for its answer. So that answer is immediate, and its command does the work.
	 */
	provideCodeActions(
		document: TextDocument,
		range: Range,
		context: CodeActionContext,
		token: CancellationToken,
	): CodeAction[] | Promise<CodeAction[]> {
		if (!context.only?.contains(Fixes.fixAll)) {
			return this.#findActionsAt(document, range, context, token);
		}
		const isOnSave = context.triggerKind === CodeActionTriggerKind.Automatic;
		return isOurs(document) ? [fixAllAction(document, Fixes.fixAll, isOnSave)] : [];
	}

	/** Without a URI, fixes the active editor. Does not use the findings: a file can be saved before its last change was checked. */
	async applyAll(uri: unknown, isOnSave: boolean): Promise<void> {
		const document =
			uri === undefined
				? window.activeTextEditor?.document
				: workspace.textDocuments.find(each => each.uri.toString() === uri);
		if (document) {
			const { fixAllIn } = await import('./fix-all.ts');
			await fixAllIn(document, {
				understood: this.#understood,
				together: this.#together,
				manifests: this.#manifests,
				isOnSave,
			});
		}
	}

	/** Applies a quick fix to a manifest if the user accepts the restart of its pod. */
	async applyToManifest(edit: unknown, version: unknown): Promise<void> {
		if (edit instanceof WorkspaceEdit) {
			await (await import('./restart/restart-question.ts')).applyAfterQuestion(edit, version, this.#manifests);
		}
	}

	/** Only the fixes at the cursor are tried, and only when VS Code asks: typing does not wait for them. */
	async #findActionsAt(
		document: TextDocument,
		range: Range,
		{ only }: CodeActionContext,
		token: CancellationToken,
	): Promise<CodeAction[]> {
		await new Promise(resolve => setTimeout(resolve, yieldMs));
		const isAsked = (kind: CodeActionKind) => !token.isCancellationRequested && (!only || only.contains(kind));
		const here = isAsked(CodeActionKind.QuickFix)
			? this.#findings.of(document).filter(finding => finding.fix && diagnosticOf(finding)?.range.intersection(range))
			: [];
		const isOld = isAsked(Fixes.migrate) && isOfOldKubeadm(document);
		const { version } = document;
		const file = isOld || here.length > 0 ? await this.#understood.of(document) : undefined;
		if (!file) {
			return [];
		}
		const [{ disabledIfUnsafe, migrationsOf, quickFixesOf }, others] = await Promise.all([
			import('./code-actions.ts'),
			this.#together.around(document, file),
		]);
		const elsewhere = await (await import('./fix-elsewhere.ts')).listFixesElsewhere(here, others);
		if (document.version !== version || token.isCancellationRequested) {
			return [];
		}
		const actions = quickFixesOf(document, file, others, here);
		if (
			actions.some(({ edit }) => edit) &&
			this.#findings.of(document).filter(({ fix }) => fix?.automatic).length > 1
		) {
			actions.push(fixAllAction(document, CodeActionKind.QuickFix, false));
		}
		if (isOld) {
			actions.push(...migrationsOf(document, file, others, Fixes.migrate));
		}
		const { mayRestartPod, withRestartQuestion } = await import('./restart/restart-question.ts');
		const isLive = memoize((changed: TextDocument) => mayRestartPod(changed, this.#manifests));
		const offered = [...(await disabledIfUnsafe(document, actions)), ...elsewhere];
		const asking = await Promise.all(offered.map(action => withRestartQuestion(action, Fixes.askCommand, isLive)));
		return document.version === version ? asking : [];
	}
}

function fixAllAction({ uri }: TextDocument, kind: CodeActionKind, isOnSave: boolean): CodeAction {
	const action = new CodeAction(t('Fix all auto-fixable problems'), kind);
	action.command = { title: action.title, command: Fixes.fixAllCommand, arguments: [uri.toString(), isOnSave] };
	return action;
}

function isOfOldKubeadm(document: TextDocument): boolean {
	return /\bkubeadm\.k8s\.io\/v1beta[123]\b/.test(document.getText());
}
