import type { App } from '../app.ts';
import { chooseContext } from './choose-context.ts';
import { diagnoseEntry } from './diagnose-context.ts';

/** Forgets the access to etcd that the user allowed, and diagnoses without it. Returns the report. */
export async function revokeEtcdAccess(app: App, cluster?: unknown): Promise<unknown> {
	const entry = await chooseContext(app, cluster);
	if (!entry) {
		return undefined;
	}
	await (await app.kubernetes.etcdOf(entry)).allow(undefined);
	return diagnoseEntry(app, entry);
}
