import { Range, Uri, window, workspace, WorkspaceEdit, type TextDocument } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { isLiveManifest } from '../../config/editor/live-manifest.ts';
import type { ParsedFile } from '../../config/parse/index.ts';
import type { App } from '../app.ts';
import { findFinding } from '../findings/find-finding.ts';
import { manifestKnowledgeOf } from '../language/restart/manifest-knowledge.ts';
import {
	confirmRestart,
	describeUnknownQuorum,
	mayRestartPod,
	type ManifestKnowledge,
} from '../language/restart/restart-question.ts';
import { whyUnsafeToSave } from '../language/unsafe-to-save.ts';

/**
 * Makes the changes that fix a finding, and returns the changed files; with `only`, just in that one. Several files go through
 * VS Code's preview: otherwise Auto Save would write them at once, and in a live manifest folder restart all members.
 */
export async function changeFiles(app: App, from?: unknown, key?: unknown, only?: unknown): Promise<readonly string[]> {
	const { run, finding, files } = await findFinding(app, from, key);
	const [{ proposedChanges }, { parseFiles }, { ownSetOf }] = await Promise.all([
		import('../../config/lint/proposed-changes.ts'),
		import('../../config/parse/index.ts'),
		import('./own-files.ts'),
	]);
	const isWanted = ({ path }: { readonly path: string }): boolean => typeof only !== 'string' || path === only;
	const documents = new Map<string, TextDocument>();
	for (const { path } of proposedChanges(finding, ownSetOf(run, parseFiles(files))).filter(isWanted)) {
		const document = await workspace.openTextDocument(Uri.parse(files.find(file => file.path === path)?.uri ?? ''));
		const reason = await whyUnsafeToSave(document);
		if (reason !== undefined) {
			throw new ExpectedError(reason);
		}
		documents.set(path, document);
	}
	// Offsets must be those of the editor, which can use another encoding.
	const texts = files.map(({ path, text }) => ({ path, text: documents.get(path)?.getText() ?? text }));
	const set = ownSetOf(run, parseFiles(texts));
	const changes = proposedChanges(finding, set).filter(isWanted);
	const manifests = manifestKnowledgeOf(app);
	const live = await findLiveManifest(set.files, documents, manifests);
	const preview = changes.length > 1 ? { needsConfirmation: true, label: finding.title } : undefined;
	const edit = new WorkspaceEdit();
	for (const { path, edits } of changes) {
		const document = documents.get(path);
		for (const { start, end, text } of edits) {
			if (document) {
				edit.replace(document.uri, new Range(document.positionAt(start), document.positionAt(end)), text, preview);
			}
		}
	}
	if (edit.size === 0) {
		throw new ExpectedError(t('The files have changed, and the fix does not apply any more.'));
	}
	if (live && !preview && !(await confirmRestart(live.document, manifests))) {
		return [];
	}
	if (live && preview) {
		const quorum = (await manifests.describeQuorum(live.document.uri, live.file)) ?? describeUnknownQuorum();
		const advice = t(
			'In the preview, select the box of one member at a time. Saving a live manifest restarts its pod, and Auto Save saves at once.',
		);
		// The preview shows no label unless the user groups it by type.
		void window.showWarningMessage(`${advice} ${quorum}`);
	}
	await workspace.applyEdit(edit);
	const changed = texts
		.filter(({ path, text }) => (documents.get(path)?.getText() ?? text) !== text)
		.map(({ path }) => path);
	if (!preview) {
		const document = documents.get(changed[0] ?? '');
		if (!document) {
			throw new ExpectedError(t('The fixes were not applied: the file is read-only or keeps changing.'));
		}
		const start = document.positionAt(changes[0]?.edits[0]?.start ?? 0);
		await window.showTextDocument(document, { selection: new Range(start, start) });
	} else if (changed.length > 0) {
		void window.showInformationMessage(
			t(
				'Changed: {0}. Wait until a member is healthy again before you apply the file of the next one.',
				changed.join(', '),
			),
		);
	} else {
		void window.showInformationMessage(
			t('No file was changed. In the preview, select the box of a file before Apply.'),
		);
	}
	return changed;
}

/** These files are known to configure a running cluster, so the name of their folder is enough. */
async function findLiveManifest(
	files: readonly ParsedFile[],
	documents: ReadonlyMap<string, TextDocument>,
	manifests: ManifestKnowledge,
): Promise<{ readonly file: ParsedFile; readonly document: TextDocument } | undefined> {
	for (const file of files) {
		const document = documents.get(file.source.path);
		if (document && (isLiveManifest(document.uri.path, file) || (await mayRestartPod(document, manifests)))) {
			return { file, document };
		}
	}
	return undefined;
}
