import type { App } from '../app.ts';
import { chooseContext } from './choose-context.ts';

/** Marks or unmarks a context as a favorite, which is listed first. */
export async function markFavorite(app: App, context?: unknown): Promise<void> {
	const entry = await chooseContext(app, context);
	await (entry && app.kubernetes.toggleFavorite(entry.key));
}
