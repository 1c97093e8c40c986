import { window } from 'vscode';
import { messageOf } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { LiveKeys } from '../../keys/live-keys.ts';
import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import { bytesOf } from '../../storage/format/live-keys.ts';
import type { App } from '../app.ts';
import { changeKey } from './change-key.ts';
import { refuseSecretKey } from './edit-key.ts';
import { encodeName, openKeysAt } from './keys-of.ts';

/** Creates a key with the same plan as a change of a value. It stops if the key exists by then. */
export async function newKey(app: App, node?: unknown): Promise<PlanEnd | undefined> {
	const place = await openKeysAt(app, node);
	if (!place) {
		return undefined;
	}
	const { saved, keys, prefix } = place;
	const typed = await window.showInputBox({
		title: t('New Key in {0}', saved.connection.name),
		prompt: t('The whole key, such as /app/mode'),
		value: prefix,
		valueSelection: [prefix.length, prefix.length],
		ignoreFocusOut: true,
		validateInput: text => findProblem(keys, text),
	});
	const value = typed && (await window.showInputBox({ title: t('Value of {0}', typed), ignoreFocusOut: true }));
	return typed && value !== undefined
		? changeKey(app, { saved, keys, name: encodeName(typed), isPrefix: false }, key => ({ key, value }), 0)
		: undefined;
}

async function findProblem(keys: LiveKeys, typed: string): Promise<string | undefined> {
	if (typed === '') {
		return t('The key must not be empty.');
	}
	const name = encodeName(typed);
	try {
		refuseSecretKey(bytesOf(name));
		return (await keys.value(bytesOf(name))) && t('{0} already exists. Use "Change Value…" in its menu.', typed);
	} catch (error) {
		return messageOf(error);
	}
}
