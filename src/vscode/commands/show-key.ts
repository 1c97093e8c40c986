import type { App } from '../app.ts';

export default async function showKey(app: App, node?: unknown): Promise<unknown> {
	const [{ keyTargetOf }, { showKeyOf }] = await Promise.all([
		import('../keys/keys-of.ts'),
		import('../keys/key-document.ts'),
	]);
	const target = await keyTargetOf(app, node);
	return target && showKeyOf(app, target);
}
