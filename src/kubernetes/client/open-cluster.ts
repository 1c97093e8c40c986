import { ApiClient, type ApiHost, type ApiReader } from './api-client.ts';
import { Discovery } from './discovery.ts';
import type { EtcdCertificates } from './etcd-routes.ts';
import { accessOfContext, type KubeAccess } from './kube-access.ts';
import { readKubeconfig, type KubeContext, type Kubeconfig } from './kubeconfig/kubeconfig.ts';
import { KubeconfigFiles, kubeconfigPaths, pathsWithTilde } from './kubeconfig/kubeconfig-files.ts';
import { Lists } from './lists.ts';
import { notesOnContext, resolveContext } from './kubeconfig/resolve-context.ts';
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
	const { all, problem } = await kubeconfigs(choice.file, host.env);
	// The invalid file could define what the earlier ones do not, so a name could mean another cluster without it.
	if (problem !== undefined && !definesChoice(all, choice)) {
		throw new ExpectedError(problem);
	}
	const context = chooseContext(all, choice);
	const notes = [
		...(problem === undefined
			? []
			: [
					t(
						'A file of KUBECONFIG is invalid, so kubectl does not work. Quorum uses only the files before it. {0}',
						problem,
					),
				]),
		...(choice.file ? [] : pathsWithTilde(host.env)).map(path =>
			t(
				'KUBECONFIG contains {0}, which kubectl ignores. Quorum reads it after the other files. Replace ~ with the path of your home directory.',
				path,
			),
		),
		...notesOnContext(context, all),
	];
	// At once, because they can be the reason why the connection fails.
	notes.forEach(note => host.onMessage?.(note));
	const access = await accessOfContext(context, all);
	access.notes?.forEach(note => host.onMessage?.(note));
	return { ...openWithAccess(access, context, host), notes: [...notes, ...(access.notes ?? [])] };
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

/** The files up to the first unreadable one, and its problem. A specified file must exist and be readable. */
async function kubeconfigs(
	file: string | undefined,
	env: NodeJS.ProcessEnv,
): Promise<{ readonly all: Kubeconfig[]; readonly problem?: string }> {
	if (file) {
		return { all: [await readKubeconfig(file)] };
	}
	const paths = kubeconfigPaths(env);
	const found = await new KubeconfigFiles().read(paths);
	if (found.length === 0) {
		throw new ExpectedError(t('No kubeconfig found: {0} does not exist.', paths.join(', ') || 'KUBECONFIG'));
	}
	const all: Kubeconfig[] = [];
	for (const each of found) {
		if ('problem' in each) {
			return { all, problem: each.problem };
		}
		all.push(each);
	}
	return { all };
}

/** Whether these files define the chosen context, its cluster and its user. */
function definesChoice(all: readonly Kubeconfig[], choice: ClusterChoice): boolean {
	const context = all.flatMap(({ contexts }) => contexts).find(({ name }) => name === chosenName(all, choice));
	const found = context && resolveContext(context, all);
	return found?.cluster !== undefined && (found.user !== undefined || context?.user === '');
}

function chosenName(all: readonly Kubeconfig[], { context }: ClusterChoice): string | undefined {
	return context || all.find(({ currentContext }) => currentContext !== undefined)?.currentContext;
}

function chooseContext(all: readonly Kubeconfig[], choice: ClusterChoice): KubeContext {
	const name = chosenName(all, choice);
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
