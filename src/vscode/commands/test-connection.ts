import type { ConnectionTest } from '../../app/test-connection.ts';
import type { App } from '../app.ts';
import { chooseConnection } from '../ui/choose.ts';

/** Returns the result of each endpoint; the user sees the failed stage and its remedy. */
export default async function testConnection(app: App, cluster?: unknown): Promise<ConnectionTest | undefined> {
	const saved = await chooseConnection(app, cluster);
	return saved && (await import('../connection/test-connection.ts')).testAndTell(app, saved);
}
