import { Uri } from 'vscode';
import type { App } from '../app.ts';

/** `node` is a key, or the URI of an edited value to save. */
export default async function editKey(app: App, node?: unknown): Promise<unknown> {
	if (node instanceof Uri) {
		return (await import('../keys/value-editor.ts')).saveValue(app, node);
	}
	const [{ keyTargetOf }, { editKeyOf }] = await Promise.all([
		import('../keys/keys-of.ts'),
		import('../keys/edit-key.ts'),
	]);
	const target = await keyTargetOf(app, node);
	return target && editKeyOf(app, target);
}
