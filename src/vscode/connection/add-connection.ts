import type { App } from '../app.ts';
import { secretsOf, suggestedName, type Draft } from './draft.ts';
import type { SavedConnection } from './saved-connection.ts';
import { diagnoseAndTell } from '../diagnosis/diagnose-etcd.ts';

/** Asks for a connection, saves it and diagnoses its cluster. `text` and `folder` are a cluster in files of the workspace. */
export async function addConnection(app: App, text?: unknown, folder?: unknown): Promise<SavedConnection | undefined> {
	const { askNewConnection } = await import('./wizard.ts');
	const answer = await askNewConnection(typeof text === 'string' ? text : undefined);
	if (!answer) {
		return undefined;
	}
	const { draft, isReachable } = answer;
	const connection = typeof folder === 'string' ? { ...draft.connection, paths: [folder] } : draft.connection;
	const saved = await saveNew(app, { ...draft, connection });
	if (isReachable) {
		void diagnoseAndTell(app, saved.key, false).catch(error => app.log.failure(error));
	}
	return saved;
}

async function saveNew(app: App, draft: Draft): Promise<SavedConnection> {
	const taken = new Set((await app.connections.all()).map(({ connection }) => connection.name));
	const wanted = suggestedName(draft.connection) || 'etcd';
	let name = wanted;
	for (let number = 2; taken.has(name); number++) {
		name = `${wanted} (${number})`;
	}
	return app.connections.save({ ...draft.connection, name }, secretsOf(draft));
}
