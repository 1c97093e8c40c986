import type { PollHost } from '../../app/live/member-poller.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { Collected } from '../../engine/collect.ts';
import type { ContextEntry } from '../../kubernetes/client/kubeconfig/contexts.ts';
import type { App } from '../app.ts';
import type { SavedConnection } from '../connection/saved-connection.ts';
import type { Cluster } from './cluster.ts';

/** Asks one cluster for its state, one poll at a time. */
export interface Poller {
	/** Removed from all that is shown or stored. */
	readonly secrets: readonly string[];
	/** Undefined while signing in. Throws `ExpectedError` if the cluster cannot be asked. */
	poll(host: PollHost): Promise<Collected | undefined>;
	close(): void;
}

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
	const poller = new MemberPoller(await app.clusters.connectionOf(saved), secrets);
	return { secrets: Object.values(secrets), poll: host => poller.poll(host), close: () => poller.close() };
}

function openContextPoller({ kubernetes }: App, entry: ContextEntry): Poller {
	const poll = async ({ signal }: PollHost) => {
		const facts = await kubernetes.poll(entry, signal);
		return facts.apiServerHealth && { facts, gaps: {} };
	};
	// The connection stays open for the other rows of the context.
	return { secrets: [], poll, close: () => undefined };
}
