import type { Poller } from '../../app/live/poller.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { ContextEntry } from '../../kubernetes/client/kubeconfig/contexts.ts';
import type { App } from '../app.ts';
import type { SavedConnection } from '../connection/saved-connection.ts';
import type { Cluster } from './cluster.ts';

/** Undefined for a file. Never prompts. */
export async function openPoller(app: App, { access }: Cluster): Promise<Poller | undefined> {
	if (access.kind === 'connection') {
		return openMemberPoller(app, access.saved);
	}
	return access.kind === 'context' ? openContextPoller(app, access.entry) : undefined;
}

async function openMemberPoller(app: App, saved: SavedConnection): Promise<Poller> {
	const secrets = await app.connections.secretsOf(saved);
	const { user } = saved.connection;
	if (user !== undefined && secrets.password === undefined) {
		throw new ExpectedError(t('The password of user {0} is required.', user));
	}
	app.log.hide(secrets.password);
	app.log.hide(secrets.passphrase);
	const { MemberPoller } = await import('../../app/live/member-poller.ts');
	return new MemberPoller(await app.clusters.connectionOf(saved), secrets);
}

async function openContextPoller({ kubernetes }: App, entry: ContextEntry): Promise<Poller> {
	const { createContextPoller } = await import('../../app/kubernetes/context-poller.ts');
	return createContextPoller({
		poll: (signal, onWaiting) => kubernetes.pollContext(entry, signal, onWaiting),
		untilChange: signal => kubernetes.untilChange(entry, signal),
		readLists: () => kubernetes.readLists(entry),
		opened: () => kubernetes.known(entry.key)?.opened(),
		options: async () => (await kubernetes.etcdOf(entry)).options(),
	});
}
