import { window, workspace, type CodeAction, type TextDocument, type Uri, type WorkspaceEdit } from 'vscode';
import { t } from '../../../base/localize.ts';
import { isInNodeFolder } from '../../../config/analysis/relevance.ts';
import { isLiveManifest } from '../../../config/editor/live-manifest.ts';
import { applyEdits } from '../../../config/parse/fix/apply-fix.ts';
import { parseFile, type ParsedFile } from '../../../config/parse/index.ts';
import { draftScheme } from '../../nodes/edit/schemes.ts';

/** What only an extension with Node.js and clusters knows about a manifest. */
export interface ManifestKnowledge {
	/** Whether a kubelet on this machine reads the file. */
	isWatched(uri: Uri): Promise<boolean>;
	/** The state of the quorum in the clusters of the file; undefined if none is known. */
	describeQuorum(uri: Uri, file: ParsedFile): Promise<string | undefined>;
	/** Whether it is a file of the node on which this window runs, so that a plan can write it. */
	canPlan(uri: Uri): Promise<boolean>;
	/** Goes on with a changed text in the editor that saves through a plan. */
	editWithPlan(document: TextDocument, changed: string): Promise<void>;
}

function parse(document: TextDocument): ParsedFile {
	return parseFile({ path: document.uri.toString(), text: document.getText() });
}

/** Whether saving can restart a pod. The kubelet of a mounted or remote folder is not visible, so there the name decides. */
export async function mayRestartPod(
	document: TextDocument,
	knowledge: ManifestKnowledge | undefined,
): Promise<boolean> {
	const { uri } = document;
	if (uri.scheme === draftScheme || !document.getText().includes('containers')) {
		return false;
	}
	if (isInNodeFolder(uri.path)) {
		return true;
	}
	return knowledge && uri.scheme === 'file' ? knowledge.isWatched(uri) : isLiveManifest(uri.path, parse(document));
}

export function describeUnknownQuorum(): string {
	return t(
		'The state of the quorum is not known. Diagnose the cluster first, and make sure that all other members are healthy.',
	);
}

/**
 * Asks before a manifest is changed. If it changes while the question is open, the edit would miss its place: that is a no.
 * So is the choice of a plan, which takes over the `changed` text.
 */
export async function confirmRestart(
	document: TextDocument,
	knowledge: ManifestKnowledge | undefined,
	changed?: string,
): Promise<boolean> {
	const { version } = document;
	const quorum = (await knowledge?.describeQuorum(document.uri, parse(document))) ?? describeUnknownQuorum();
	const [change, plan] = [t('Change File'), t('Edit with a Plan')];
	const canPlan = changed !== undefined && (await knowledge?.canPlan(document.uri)) === true;
	const answer = await window.showWarningMessage(
		t('If a kubelet watches this manifest, saving it restarts its pod.'),
		{ modal: true, detail: `${quorum}\n${t('Auto Save saves at once.')}` },
		...(canPlan ? [plan, change] : [change]),
	);
	if (answer !== undefined && document.version !== version) {
		void window.showWarningMessage(t('The files have changed, and the fix does not apply any more.'));
		return false;
	}
	if (canPlan && answer === plan) {
		await knowledge?.editWithPlan(document, changed);
	}
	return answer === change;
}

/** VS Code applies the edit of an action before its command, so an edit that needs a question moves into the command. */
export async function withRestartQuestion(
	action: CodeAction,
	command: string,
	isLive: (document: TextDocument) => Promise<boolean>,
): Promise<CodeAction> {
	const { edit } = action;
	const [uri] = edit?.entries()[0] ?? [];
	const document = uri && (await workspace.openTextDocument(uri));
	if (document && (await isLive(document))) {
		delete action.edit;
		action.command = { title: action.title, command, arguments: [edit, document.version] };
	}
	return action;
}

/** `version`: that of the document for which the edit was made. */
export async function applyAfterQuestion(
	edit: WorkspaceEdit,
	version: unknown,
	knowledge: ManifestKnowledge | undefined,
): Promise<void> {
	const [uri] = edit.entries()[0] ?? [];
	const document = uri && (await workspace.openTextDocument(uri));
	if (!document || document.version !== version) {
		void window.showWarningMessage(t('The files have changed, and the fix does not apply any more.'));
	} else if (await confirmRestart(document, knowledge, textAfter(document, edit))) {
		if (await workspace.applyEdit(edit)) {
			await window.showTextDocument(document);
		} else {
			void window.showWarningMessage(t('The fixes were not applied: the file is read-only or keeps changing.'));
		}
	}
}

function textAfter(document: TextDocument, edit: WorkspaceEdit): string {
	const edits = edit.get(document.uri).map(({ range, newText }) => ({
		start: document.offsetAt(range.start),
		end: document.offsetAt(range.end),
		text: newText,
	}));
	return applyEdits(document.getText(), edits);
}
