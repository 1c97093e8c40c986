import type { App } from '../app.ts';

/** Filters the events of a cluster; prompts for the text if it is missing. */
export default async function filterEvents(app: App, section?: unknown, text?: unknown): Promise<void> {
	await (await import('../kubernetes/filter-events.ts')).setEventFilter(app, section, text);
}
