import type { App } from '../app.ts';
import { showCheckPage } from './check-page.ts';
import { FindingNode } from '../tree/finding-node.ts';
import { VerdictNode } from '../tree/verdict-node.ts';

/** Shows the documentation of a check, given by ID or item, or else of all checks. */
export async function showCheck(app: App, arg?: unknown): Promise<void> {
	const id = arg instanceof FindingNode ? arg.finding.check : arg instanceof VerdictNode ? arg.check : arg;
	await showCheckPage(app.extensionUri, typeof id === 'string' ? id : undefined);
}
