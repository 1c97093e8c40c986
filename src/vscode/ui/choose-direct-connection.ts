import { commands, window } from 'vscode';
import { t } from '../../base/localize.ts';
import { shellCommand } from '../../base/shell/shell-command.ts';
import type { ContextEntry } from '../../kubernetes/client/kubeconfig/contexts.ts';
import type { App } from '../app.ts';
import type { SavedConnection } from '../connection/saved-connection.ts';
import { etcdFilesOf } from '../settings.ts';
import { chooseRunningCluster } from './choose-cluster.ts';

/** What the user can do without a connection. */
export interface Alternative {
	readonly title: string;
	run(entry: ContextEntry): PromiseLike<unknown>;
}

/** The connection for a task that cannot go through an API server. For a context, offers to add one to its etcd. */
export async function chooseDirectConnection(
	app: App,
	arg: unknown,
	alternatives: readonly Alternative[] = [],
): Promise<SavedConnection | undefined> {
	const chosen = await chooseRunningCluster(app, arg);
	if (!chosen || 'connection' in chosen) {
		return chosen;
	}
	const { etcdUrls = [] } = (await app.kubernetes.etcdOf(chosen)).options();
	const add = { title: t('Add Connection…'), run: () => Promise.resolve() };
	const detail = [
		t('{0} is a kubeconfig context. With TLS, a connection needs a client certificate for etcd.', chosen.context.name),
		...(etcdUrls.length > 0 ? [`${t('Last known client URLs:')} ${etcdUrls.join(', ')}`] : []),
	].join('\n\n');
	const question = t('This needs a direct connection to etcd.');
	const answer = await window.showInformationMessage(question, { modal: true, detail }, add, ...alternatives);
	if (answer !== add) {
		await answer?.run(chosen);
		return undefined;
	}
	return commands.executeCommand<SavedConnection | undefined>('quorum.addConnection', describeAccess(chosen, etcdUrls));
}

/** The first answer of Add Connection, which reads the flags of etcdctl. */
function describeAccess(entry: ContextEntry, urls: readonly string[]): string | undefined {
	const files = etcdFilesOf(entry);
	const flags = { endpoints: urls.join(','), cacert: files?.caFile, cert: files?.certFile, key: files?.keyFile };
	const words = Object.entries(flags).flatMap(([name, value]) => (value ? [`--${name}=${value}`] : []));
	return urls.length === 0 ? undefined : files ? shellCommand(words) : flags.endpoints;
}
