import { window } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import type { KeyEdit } from '../../operations/run/edit-keys.ts';
import { bytesOf } from '../../storage/format/live-keys.ts';
import { decodeText } from '../../storage/format/value-kind.ts';
import type { App } from '../app.ts';
import { readUri } from '../read-uri.ts';
import { perform } from '../commands/operate-cluster.ts';
import type { KeyTarget } from './keys-of.ts';

/** Asks for the new value: one line is typed, a longer one comes from a file. */
export async function editKeyOf(app: App, target: KeyTarget): Promise<PlanEnd | undefined> {
	const stored = await target.keys.value(bytesOf(target.name));
	const text = stored ? decodeText(stored.value) : '';
	const isLine = text !== undefined && !text.includes('\n');
	const title = t('Value of {0}', decodeText(bytesOf(target.name)) ?? '');
	const value = isLine
		? await window.showInputBox({ title, value: text, ignoreFocusOut: true })
		: await fromFile(title);
	return value === undefined ? undefined : change(app, target, key => ({ key, value }));
}

export function deleteKeyOf(app: App, target: KeyTarget): Promise<PlanEnd | undefined> {
	return change(app, target, key => ({ key, isPrefix: target.isPrefix }));
}

async function fromFile(title: string): Promise<string | undefined> {
	const [file] = (await window.showOpenDialog({ title })) ?? [];
	return file && new TextDecoder('utf-8', { fatal: true }).decode(await readUri(file));
}

async function change(app: App, target: KeyTarget, edit: (key: string) => KeyEdit): Promise<PlanEnd | undefined> {
	const key = decodeText(bytesOf(target.name));
	if (key === undefined) {
		throw new ExpectedError(t('Only keys that are text can be changed.'));
	}
	const { planEdit } = await import('../../operations/run/edit-keys.ts');
	const end = await perform(app, target.saved.key, { plan: state => planEdit(state, target.keys, edit(key)) });
	app.openKeys.refresh();
	return end;
}
