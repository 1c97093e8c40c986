import { randomBytes } from 'node:crypto';
import { commands, Range, window, workspace, type TextDocument } from 'vscode';
import { t } from '../../../base/localize.ts';
import { machinesOf } from '../../../host/analysis/machine.ts';
import { hideSecrets, type NodeFile } from '../../../host/mask/placeholders.ts';
import { findVersionsOn } from '../../../operations/changes/lint-edit.ts';
import type { App } from '../../app.ts';
import type { NodeDraft } from './draft-store.ts';
import { followLine, losesLineEnds, withReading } from './draft-text.ts';
import { findState, readDrafts, uriOf, type NodeDrafts } from './node-drafts.ts';
import { readRealFile, type Reading } from './read-real-file.ts';

export interface OpenDraft {
	readonly document: TextDocument;
	/** With its secrets. */
	readonly real: string;
}

/**
 * Reads a file on its node and shows it, at a line of its diagnosed text. Changes that were not saved to the node are
 * continued, even if their tab was closed. Undefined if the user cancels.
 */
export async function openDraft(
	app: App,
	key: string,
	file: NodeFile,
	at?: { readonly line: number; readonly diagnosed: string },
): Promise<OpenDraft | undefined> {
	const [drafts, reading] = await Promise.all([readDrafts(app), readRealFile(app, key, file)]);
	if (!reading) {
		return undefined;
	}
	const draft = await updateDraft(drafts, key, file, reading);
	const document = await workspace.openTextDocument(uriOf(draft));
	const line = at && (followLine(at.line, at.diagnosed, draft.base, document.getText()) ?? at.line);
	const shown = line === undefined ? undefined : document.lineAt(Math.min(line, document.lineCount) - 1);
	const cursor = shown?.range.start.with({ character: shown.firstNonWhitespaceCharacterIndex });
	await window.showTextDocument(document, { preview: false, ...(cursor && { selection: new Range(cursor, cursor) }) });
	if (losesLineEnds(reading.real)) {
		void window.showWarningMessage(
			t('{0} on {1} has CR or mixed line endings. Saving gives all lines the same ending.', file.path, file.host),
		);
	}
	if (findState(draft) === 'unsaved') {
		offerToFinish(drafts, draft).catch((error: unknown) => app.log.bug(error));
	} else if (draft.onNode !== reading.real) {
		void window.showInformationMessage(
			t('Secrets are hidden. Leave a placeholder such as {0} in place to keep its secret.', '__secret_…__'),
		);
	}
	return { document, real: reading.real };
}

async function updateDraft(drafts: NodeDrafts, cluster: string, file: NodeFile, reading: Reading): Promise<NodeDraft> {
	const { real, run, target } = reading;
	const machine = machinesOf(run.collected.facts.hosts ?? []).find(({ name }) => name === file.host);
	const [versions, text, now] = [machine ? findVersionsOn(machine, run) : {}, hideSecrets(file, real), Date.now()];
	const known = drafts.of(cluster, file);
	const fresh = { cluster, host: file.host, path: file.path, versions, text, base: text, onNode: text, readAt: now };
	const id = known?.id ?? randomBytes(4).toString('hex');
	drafts.targets.set(id, target);
	if (!known) {
		await drafts.put({ ...fresh, id, modifiedAt: now });
	} else if (drafts.planning.includes(id)) {
		return known;
	} else if (findState(known) === 'unsaved') {
		await drafts.put({ ...withReading(known, real, now), versions });
	} else {
		await drafts.replaceText({ ...known, ...fresh }, text);
	}
	return drafts.latest({ ...fresh, id, modifiedAt: now });
}

async function offerToFinish(drafts: NodeDrafts, draft: NodeDraft): Promise<void> {
	const [save, discard] = [t('Save to {0}…', draft.host), t('Discard Changes')];
	const message = t('Your changes to {0} are not saved to {1}.', draft.path, draft.host);
	const answer = await window.showWarningMessage(message, save, discard);
	if (answer === save) {
		await commands.executeCommand('quorum.saveNodeFile', uriOf(draft));
	} else if (answer === discard) {
		const latest = drafts.latest(draft);
		await drafts.replaceText({ ...latest, base: latest.onNode }, latest.onNode);
		// The command reverts the active editor.
		await window.showTextDocument(uriOf(draft), { preview: false });
		await commands.executeCommand('workbench.action.files.revert');
	}
}
