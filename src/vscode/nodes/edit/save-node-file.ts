import { posix } from 'node:path';
import { commands, Uri, window } from 'vscode';
import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { hideSecrets, restoreSecrets } from '../../../host/mask/placeholders.ts';
import { inFormOf } from '../../../operations/run/changes/hosts/read-edits.ts';
import type { PlanEnd } from '../../../operations/run/execute-plan.ts';
import type { App } from '../../app.ts';
import { runChanges } from '../../changes/run-changes.ts';
import { documentUri } from '../../documents/virtual-documents.ts';
import type { NodeDraft } from './draft-store.ts';
import { withReading } from './draft-text.ts';
import { documentOf, readDrafts, uriOf, type NodeDrafts } from './node-drafts.ts';
import { readRealFile } from './read-real-file.ts';

/** Plans to write the text of an editor to its node. There is no plan if the file has changed there since it was opened. */
export async function saveNodeFile(app: App, from?: unknown): Promise<PlanEnd | undefined> {
	const uri = from instanceof Uri ? from : window.activeTextEditor?.document.uri;
	const drafts = await readDrafts(app);
	const draft = uri && drafts.at(uri);
	if (!draft) {
		throw new ExpectedError(t('This file is not on a node. Select a node or a member in the Clusters view.'));
	}
	const document = documentOf(draft);
	if (document?.isDirty) {
		// An explicit save runs this command again.
		await document.save();
		return undefined;
	}
	drafts.planning.push(draft.id);
	try {
		return await planDraft(app, drafts, draft);
	} finally {
		drafts.planning.splice(drafts.planning.indexOf(draft.id), 1);
	}
}

async function planDraft(app: App, drafts: NodeDrafts, draft: NodeDraft): Promise<PlanEnd | undefined> {
	const { cluster, host, path, text } = draft;
	const reading = await readRealFile(app, cluster, draft);
	if (!reading) {
		return undefined;
	}
	const { real: original, target } = reading;
	drafts.targets.set(draft.id, target);
	const read = withReading(drafts.latest(draft), original, Date.now());
	if (read.onNode !== read.base) {
		await drafts.put(read);
		await offerComparison(app, drafts, read);
		return undefined;
	}
	const restored = restoreSecrets(draft, text, original);
	const wanted = inFormOf(original, restored);
	if (wanted === original) {
		await markWritten(drafts, draft, wanted);
		void window.showInformationMessage(
			restored === original
				? t('{0} on {1} already has this content.', path, host)
				: t('Nothing was written. Quorum keeps the line endings and the byte order mark of {0} on {1}.', path, host),
		);
		return undefined;
	}
	const title = t('Edit {0} on {1}', posix.basename(path), host);
	const end = await runChanges(
		app,
		cluster,
		{ changes: [{ kind: 'write-file', host, path, original, text }] },
		{ title },
	);
	if (end?.outcome === 'completed') {
		await markWritten(drafts, draft, wanted);
	}
	return end;
}

/** A secret that the user has typed gets its placeholder, unless the user has gone on editing. */
async function markWritten(drafts: NodeDrafts, saved: NodeDraft, real: string): Promise<void> {
	const onNode = hideSecrets(saved, real);
	const draft = { ...drafts.latest(saved), base: onNode, onNode, readAt: Date.now() };
	const isUntouched = draft.text === saved.text && !documentOf(draft)?.isDirty;
	await (isUntouched && draft.text !== onNode ? drafts.replaceText(draft, onNode) : drafts.put(draft));
}

/** After the user has seen the other change, the next save can replace it. */
async function offerComparison(app: App, drafts: NodeDrafts, draft: NodeDraft): Promise<void> {
	const { host, path, onNode } = draft;
	const compare = t('Compare');
	const message = t('{0} was changed on {1} after you opened it. Nothing was written.', path, host);
	const detail = t('Compare that file with yours, then save again.');
	if ((await window.showWarningMessage(message, { modal: true, detail }, compare)) === compare) {
		const [kind, name] = [`on-node-${draft.id}`, posix.basename(path)];
		app.documents.register(kind, async () => onNode);
		const title = t('{0}: on {1} ↔ your text', name, host);
		await commands.executeCommand('vscode.diff', documentUri(kind, name, String(draft.readAt)), uriOf(draft), title);
		await drafts.put({ ...drafts.latest(draft), base: onNode });
	}
}
