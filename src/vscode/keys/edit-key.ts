import { window } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { ValueMask } from '../../keys/value-mask.ts';
import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import { bytesOf } from '../../storage/format/live-keys.ts';
import { isSecretKey } from '../../storage/format/value-secrets.ts';
import { printable } from '../../storage/inspect/printable.ts';
import type { App } from '../app.ts';
import { readUri } from '../read-uri.ts';
import { changeKey, exactText, storedText } from './change-key.ts';
import type { KeyTarget } from './keys-of.ts';
import { openValue, placeholderHint } from './value-editor.ts';

/** Asks for the new value: one line in an input box, several in an editor. */
export async function editKeyOf(app: App, target: KeyTarget): Promise<PlanEnd | undefined> {
	const name = bytesOf(target.name);
	refuseSecretKey(name);
	const stored = await target.keys.value(name);
	const [text, revision] = stored ? [storedText(stored.value), stored.revision] : ['', 0];
	if (text !== undefined && /[\r\n]/.test(text)) {
		await openValue(target, { revision, text });
		return undefined;
	}
	const title = t('Value of {0}', printable(name));
	const value = text === undefined ? await askFile(title) : await askLine(title, new ValueMask(name), text);
	return value === undefined ? undefined : changeKey(app, target, key => ({ key, value }), revision);
}

/** The plan would be refused, so the secret is neither shown nor asked for. */
export function refuseSecretKey(name: Uint8Array): void {
	if (isSecretKey(name)) {
		throw new ExpectedError(
			t('{0} can contain a secret, and plans are saved on disk. Use etcdctl put instead.', printable(name)),
		);
	}
}

export function deleteKeyOf(app: App, target: KeyTarget): Promise<PlanEnd | undefined> {
	return changeKey(app, target, key => ({ key, isPrefix: target.isPrefix }));
}

async function askLine(title: string, mask: ValueMask, stored: string): Promise<string | undefined> {
	const value = mask.show(stored);
	const prompt = mask.hasSecrets ? placeholderHint() : '';
	const edited = await window.showInputBox({ title, value, prompt, ignoreFocusOut: true });
	return edited === undefined ? undefined : mask.restore(edited, stored);
}

async function askFile(title: string): Promise<string | undefined> {
	const select = t('Select File…');
	const detail = t('The value is binary and cannot be edited. You can replace it with the text of a file.');
	const chosen = await window.showInformationMessage(title, { modal: true, detail }, select);
	const [file] = (chosen === select ? await window.showOpenDialog({ title }) : undefined) ?? [];
	const text = file && exactText(await readUri(file));
	if (file && text === undefined) {
		throw new ExpectedError(t('{0} is not text in UTF-8. Use etcdctl put for binary values.', file.fsPath));
	}
	return text;
}
