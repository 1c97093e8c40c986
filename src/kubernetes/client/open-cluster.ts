import { ApiClient, type ApiHost, type ApiReader } from './api-client.ts';
import { Discovery } from './discovery.ts';
import type { EtcdCertificates } from './etcd-routes.ts';
import { accessOfContext, type KubeAccess } from './kube-access.ts';
import { readKubeconfig, type KubeContext, type Kubeconfig } from './kubeconfig.ts';
import { KubeconfigFiles, kubeconfigPaths } from './kubeconfig-files.ts';
import { Lists } from './lists.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';

/** Time for signing in with a browser. */
export const signInMs = 60_000;

/** Answers requests for the objects of a cluster: a running one, or one in a backup. */
export interface ReadableCluster {
	readonly client: ApiReader;
	readonly discovery: Discovery;
	readonly lists: Lists;
}

/** A client for one cluster of a kubeconfig. Creating it sends no request. */
export interface OpenCluster extends ReadableCluster {
	readonly context: KubeContext;
	readonly client: ApiClient;
	/** Creates client certificates with the CA in the management cluster; used only if the user chose it. */
	readonly etcdCertificates?: EtcdCertificates;
	close(): void;
}

/** Identifies a cluster: a context in one file, or in the files that kubectl uses. */
export interface ClusterChoice {
	readonly file?: string;
	/** Default: the current context. */
	readonly context?: string;
}

export async function openCluster(choice: ClusterChoice, host: ApiHost): Promise<OpenCluster> {
	const all = await kubeconfigs(choice.file, host.env);
	const { config, context } = chooseContext(all, choice);
	return openWithAccess(await accessOfContext(context, config, all), context, host);
}

/** `openCluster` with known credentials. */
export function openWithAccess(access: KubeAccess, context: KubeContext, host: ApiHost): OpenCluster {
	const client = new ApiClient(access, host);
	const discovery = new Discovery(client);
	return {
		context,
		client,
		discovery,
		lists: new Lists(client, discovery),
		close: () => client.close(),
	};
}

/** A specified file must exist. Of the default files, unreadable ones are skipped if at least one is readable. */
async function kubeconfigs(file: string | undefined, env: NodeJS.ProcessEnv): Promise<Kubeconfig[]> {
	if (file !== undefined) {
		return [await readKubeconfig(file)];
	}
	const paths = kubeconfigPaths(env);
	const found = await new KubeconfigFiles().read(paths);
	const readable = found.filter((each): each is Kubeconfig => !('problem' in each));
	if (readable.length === 0) {
		const problems = found.flatMap(each => ('problem' in each ? [each.problem] : []));
		throw new ExpectedError(problems[0] ?? t('No kubeconfig found: {0} does not exist.', paths.join(', ')));
	}
	return readable;
}

function chooseContext(
	all: readonly Kubeconfig[],
	{ context: wanted }: ClusterChoice,
): { readonly config: Kubeconfig; readonly context: KubeContext } {
	const name = wanted ?? all.find(({ currentContext }) => currentContext !== undefined)?.currentContext;
	if (name === undefined) {
		throw new ExpectedError(t('The kubeconfig has no current context. Select one with --context.'));
	}
	for (const config of all) {
		const context = config.contexts.find(each => each.name === name);
		if (context) {
			return { config, context };
		}
	}
	const known = all.flatMap(({ contexts }) => contexts.map(each => each.name)).slice(0, 20);
	throw new ExpectedError(t('Context "{0}" not found. Available contexts: {1}.', name, known.join(', ') || t('none')));
}
