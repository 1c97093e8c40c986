import type { App } from '../app.ts';

export default async function deleteKey(app: App, node?: unknown): Promise<unknown> {
	const [{ keyTargetOf }, { deleteKeyOf }] = await Promise.all([
		import('../keys/keys-of.ts'),
		import('../keys/edit-key.ts'),
	]);
	const target = await keyTargetOf(app, node);
	return target && deleteKeyOf(app, target);
}
