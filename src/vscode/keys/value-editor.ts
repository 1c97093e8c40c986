import { commands, languages, window, workspace, type TextDocument, type Uri } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { hasTypedSecret } from '../../keys/value-mask.ts';
import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import { bytesOf } from '../../storage/format/live-keys.ts';
import { printable } from '../../storage/inspect/printable.ts';
import type { App } from '../app.ts';
import { onDidSaveExplicitly } from '../documents/explicit-save.ts';
import { saveTypedSecrets } from '../documents/typed-secrets.ts';
import { documentUri } from '../documents/virtual-documents.ts';
import { changeKey, describeConflict, storedText } from './change-key.ts';
import { findConnectionOf, type KeyTarget } from './keys-of.ts';
import { ValueDrafts, valueScheme, type ValueDraft } from './value-drafts.ts';

let registered: ValueDrafts | undefined;

/** Opens a value in an editor. Only an explicit save creates the plan that writes it. */
export async function openValue({ keys, name }: KeyTarget, base: ValueDraft['base']): Promise<void> {
	registered ??= register();
	const title = printable(bytesOf(name.split('/').filter(Boolean).join('/')));
	const { uri, mask } = registered.open(keys, name, title, base, each => documentOf(each)?.isDirty ?? false);
	await window.showTextDocument(uri, { preview: false });
	if (mask.hasSecrets) {
		void window.showInformationMessage(placeholderHint());
	}
}

export function placeholderHint(): string {
	return t('Secrets are hidden. Leave a placeholder such as {0} in place to keep its secret.', '(removed 1)');
}

/** Plans the change to the text of an editor. Nothing is written if the key has changed since it was opened. */
export async function saveValue(app: App, uri: Uri): Promise<PlanEnd | undefined> {
	const draft = registered?.find(uri);
	const saved = draft && (await findConnectionOf(app, draft.keys));
	if (!draft || !saved) {
		throw new ExpectedError(t('The connection of this value has changed. Copy your text, and open the value again.'));
	}
	const { keys, name } = draft;
	const value = draft.mask.restore(documentOf(uri)?.getText() ?? draft.text, draft.base.text);
	const stored = await keys.value(bytesOf(name));
	const now = { revision: stored?.revision ?? 0, text: (stored && storedText(stored.value)) ?? '' };
	if (stored && now.text === value) {
		draft.base = now;
		void window.showInformationMessage(t('{0} already has this value.', printable(bytesOf(name))));
		return undefined;
	}
	if (stored && now.text === draft.planned) {
		draft.base = now;
	}
	if (now.revision !== draft.base.revision) {
		await offerComparison(app, draft, now);
		return undefined;
	}
	draft.planned = value;
	return changeKey(app, { saved, keys, name, isPrefix: false }, key => ({ key, value }), now.revision);
}

/** After the user has seen the other change, the next save can replace it. */
async function offerComparison(app: App, draft: ValueDraft, now: ValueDraft['base']): Promise<void> {
	const key = printable(bytesOf(draft.name));
	const compare = t('Compare');
	const message = describeConflict(key, false, now.revision === 0);
	const detail = t('Compare the stored value with yours, then save again.');
	if ((await window.showWarningMessage(message, { modal: true, detail }, compare)) === compare) {
		const kind = `stored-${draft.uri.query}`;
		app.documents.register(kind, async () => draft.mask.show(now.text));
		const title = t('{0}: in the cluster ↔ your value', key);
		await commands.executeCommand('vscode.diff', documentUri(kind, key, String(now.revision)), draft.uri, title);
		draft.base = now;
	}
}

/** The registrations last as long as the extension, because drafts outlive their tabs. */
function register(): ValueDrafts {
	const drafts = new ValueDrafts();
	workspace.registerFileSystemProvider(valueScheme, drafts, { isCaseSensitive: true });
	languages.registerCodeLensProvider({ scheme: valueScheme }, drafts);
	onDidSaveExplicitly(valueScheme, uri => commands.executeCommand('quorum.editKey', uri));
	saveTypedSecrets(valueScheme, document => {
		const name = drafts.find(document.uri)?.name;
		return name !== undefined && hasTypedSecret(bytesOf(name), document.getText());
	});
	return drafts;
}

function documentOf(uri: Uri): TextDocument | undefined {
	return workspace.textDocuments.find(each => String(each.uri) === String(uri));
}
