import { Uri } from 'vscode';
import type { App, Command } from '../app.ts';
import { deleteKeyOf, editKeyOf } from './edit-key.ts';
import { showKeyOf, watchKeyOf } from './key-document.ts';
import { keyTargetOf, type KeyTarget } from './keys-of.ts';
import { saveValue } from './value-editor.ts';

export const showKey = onKey(showKeyOf);
export const watchKey = onKey(watchKeyOf);
export const deleteKey = onKey(deleteKeyOf);

/** `node` is a key, or the URI of an edited value to save. */
export const editKey: Command = (app, node) =>
	node instanceof Uri ? saveValue(app, node) : onKey(editKeyOf)(app, node);

/** A command for the key of a tree node, or for one that the user types. */
function onKey(act: (app: App, target: KeyTarget) => Promise<unknown>): Command {
	return async (app, node) => {
		const target = await keyTargetOf(app, node);
		return target && act(app, target);
	};
}
