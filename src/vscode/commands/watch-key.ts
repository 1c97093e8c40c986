import type { App } from '../app.ts';

export default async function watchKey(app: App, node?: unknown): Promise<unknown> {
	const [{ keyTargetOf }, { watchKeyOf }] = await Promise.all([
		import('../keys/keys-of.ts'),
		import('../keys/key-document.ts'),
	]);
	const target = await keyTargetOf(app, node);
	return target && watchKeyOf(app, target);
}
