import { KubeconfigFiles, kubeconfigPaths, notesOnTilde } from './kubeconfig-files.ts';
import type { KubeContext, Kubeconfig } from './kubeconfig.ts';
import { notesOnContext, resolveContext } from './resolve-context.ts';
import { t } from '../../../base/localize.ts';
import type { WorkloadName } from '../workload-name.ts';

/** The values of `--kubeconfig` and `--context` with which Quorum and kubectl reach a context. */
export interface ContextChoice {
	/** Missing if the context needs several files of `KUBECONFIG`. */
	readonly file?: string | undefined;
	readonly context: string;
}

/** One context of one file: contexts in different files can have the same name. */
export interface ContextEntry {
	/** Stable while the file contains the context. */
	readonly key: string;
	readonly file: string;
	readonly context: KubeContext;
	/** URL in the kubeconfig. */
	readonly server: string;
	/** Changes with the address, the CA or the credentials in the kubeconfig. */
	readonly digest?: string;
	/** A hash of the CA. It tells clusters apart that have one address, as through a tunnel. */
	readonly authority?: string | undefined;
	readonly isCurrent: boolean;
	readonly choice: ContextChoice;
	/** `file`, and the files of `KUBECONFIG` from which its cluster and user come. */
	readonly files: readonly string[];
	readonly notes?: readonly string[];
	/** Set for a workload cluster of Cluster API; `file` is that of its management cluster. */
	readonly workload?: { readonly manager: ContextEntry; readonly cluster: WorkloadName };
}

/** The name of the cluster in the long names that EKS and GKE give to contexts. */
export function shortNameOf(context: string): string {
	const [, eks] = /^arn:[\w-]+:eks:[^/]+:cluster\/(.+)$/.exec(context) ?? [];
	const [, gke] = /^gke_[^_]+_[^_]+_(.+)$/.exec(context) ?? [];
	return eks ?? gke ?? context;
}

export function workloadEntry(manager: ContextEntry, cluster: WorkloadName): ContextEntry {
	const name = `${cluster.namespace}/${cluster.name}`;
	return {
		key: `${manager.key}!${name}`,
		file: manager.file,
		choice: manager.choice,
		files: manager.files,
		context: { name: t('{0} (managed by {1})', name, manager.context.name), cluster: name, user: '' },
		server: '',
		isCurrent: false,
		workload: { manager, cluster },
	};
}

export interface ContextList {
	readonly entries: readonly ContextEntry[];
	/** Errors in the files. */
	readonly problems: readonly string[];
	/** All searched paths, including missing files, to watch them. */
	readonly paths: readonly string[];
}

const files = new KubeconfigFiles();

/**
 * The contexts of all kubeconfigs: those that kubectl uses, and further ones. Each is resolved as `--context` does it, or,
 * if that cannot select it, as `--kubeconfig` with its file does. Sends no requests.
 */
export async function listContexts(env: NodeJS.ProcessEnv, more: readonly string[]): Promise<ContextList> {
	const paths = kubeconfigPaths(env, more);
	const found = await files.read(paths);
	const isMerged = new Set(kubeconfigPaths(env));
	const readable = found.filter((each): each is Kubeconfig => !('problem' in each));
	const merged = readable.filter(({ file }) => isMerged.has(file));
	const isUsable = !found.some(each => 'problem' in each && isMerged.has(each.file));
	// Like kubectl: the first file that sets the current context wins, and the first one that defines it.
	const setting = readable.find(({ currentContext }) => currentContext !== undefined);
	const firstWith = (name: string): Kubeconfig | undefined =>
		merged.find(({ digests }) => digests.has(`contexts/${name}`));
	const current = setting && (isMerged.has(setting.file) ? firstWith(setting.currentContext ?? '') : setting);
	return {
		entries: readable.flatMap(config =>
			config.contexts.map(context => ({
				...entryOf(context, config, isUsable && firstWith(context.name) === config ? merged : [config]),
				isCurrent: config === current && context.name === setting?.currentContext,
			})),
		),
		problems: [...found.flatMap(each => ('problem' in each ? [each.problem] : [])), ...notesOnTilde(env)],
		paths,
	};
}

/** A kubeconfig can send any local file as credentials to any server, also if it defines only the cluster of a context. */
export function withoutUntrusted(list: ContextList, isUntrusted: (file: string) => boolean): ContextList {
	const refused = [...new Set(list.entries.flatMap(entry => entry.files))].filter(isUntrusted);
	return {
		...list,
		entries: list.entries.filter(entry => !entry.files.some(file => refused.includes(file))),
		problems: [
			...list.problems,
			...refused.map(file => t('{0} is not used because this workspace is not trusted.', file)),
		],
	};
}

function entryOf(context: KubeContext, own: Kubeconfig, all: readonly Kubeconfig[]): Omit<ContextEntry, 'isCurrent'> {
	const { cluster, user } = resolveContext(context, all);
	const otherFiles = [...new Set([cluster, user].flatMap(each => (each && each !== own ? each.file : [])))];
	return {
		key: `${own.file}#${context.name}`,
		file: own.file,
		context,
		server: cluster?.servers.get(context.cluster) ?? '',
		digest: [
			cluster?.digests.get(`clusters/${context.cluster}`),
			user?.digests.get(`users/${context.user}`),
			...otherFiles,
		].join(),
		authority: cluster?.digests.get(`authority/${context.cluster}`),
		choice: { ...(otherFiles.length === 0 && { file: own.file }), context: context.name },
		files: [own.file, ...otherFiles],
		notes: notesOnContext(context, all),
	};
}
