import { ApiClient, type ApiHost, type ApiReader } from './api-client.ts';
import { Discovery } from './discovery.ts';
import type { EtcdCertificates } from './etcd-routes.ts';
import { accessOfContext, type KubeAccess } from './kube-access.ts';
import { readKubeconfig, type KubeContext, type Kubeconfig } from './kubeconfig/kubeconfig.ts';
import { KubeconfigFiles, kubeconfigPaths, notesOnTilde } from './kubeconfig/kubeconfig-files.ts';
import { Lists } from './lists.ts';
import { notesOnContext } from './kubeconfig/resolve-context.ts';
import { ExpectedError } from '../../base/errors.ts';
import { forFrontEnd } from '../../base/front-end.ts';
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
	/** About the kubeconfig, such as a name that two files define. */
	readonly notes?: readonly string[];
	close(): void;
}

/** Identifies a cluster: a context in one file, or in the files that kubectl uses. */
export interface ClusterChoice {
	readonly file?: string | undefined;
	/** Default: the current context. */
	readonly context?: string;
}

export async function openCluster(choice: ClusterChoice, host: ApiHost): Promise<OpenCluster> {
	// Notes are shown at once, because they can be the reason why the next step fails.
	const onVariable = choice.file ? [] : notesOnTilde(host.env);
	onVariable.forEach(note => host.onMessage?.(note));
	const all = await kubeconfigs(choice.file, host.env);
	const context = chooseContext(all, choice);
	const onContext = notesOnContext(context, all);
	onContext.forEach(note => host.onMessage?.(note));
	const access = await accessOfContext(context, all);
	return { ...openWithAccess(access, context, host), notes: [...onVariable, ...onContext] };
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

/** Like kubectl: no file may be invalid, and a specified one must exist. */
async function kubeconfigs(file: string | undefined, env: NodeJS.ProcessEnv): Promise<Kubeconfig[]> {
	if (file) {
		return [await readKubeconfig(file)];
	}
	const paths = kubeconfigPaths(env);
	const found = await new KubeconfigFiles().read(paths);
	if (found.length === 0) {
		throw new ExpectedError(t('No kubeconfig found: {0} does not exist.', paths.join(', ') || 'KUBECONFIG'));
	}
	return found.map(each => {
		if ('problem' in each) {
			throw new ExpectedError(each.problem);
		}
		return each;
	});
}

function chooseContext(all: readonly Kubeconfig[], choice: ClusterChoice): KubeContext {
	const name = choice.context || all.find(({ currentContext }) => currentContext !== undefined)?.currentContext;
	if (name === undefined) {
		throw new ExpectedError(
			forFrontEnd({
				commandLine: t('The kubeconfig has no current context. Select one with --context.'),
				editor: t('The kubeconfig has no current context.'),
			}),
			{ next: 'add-kubeconfig' },
		);
	}
	const context = all.flatMap(({ contexts }) => contexts).find(each => each.name === name);
	if (context) {
		return context;
	}
	const known = all.flatMap(({ contexts }) => contexts.map(each => each.name)).slice(0, 20);
	throw new ExpectedError(t('Context "{0}" not found. Available contexts: {1}.', name, known.join(', ') || t('none')));
}
