import { KubeconfigFiles, kubeconfigPaths, type FoundKubeconfig } from './kubeconfig-files.ts';
import type { KubeContext } from './kubeconfig.ts';
import { t } from '../../base/localize.ts';
import type { WorkloadName } from './workload-name.ts';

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

/** The contexts of all kubeconfigs: those that kubectl uses, and further ones. Sends no requests. */
export async function listContexts(env: NodeJS.ProcessEnv, more: readonly string[]): Promise<ContextList> {
	const paths = kubeconfigPaths(env, more);
	const found = await files.read(paths);
	// Like kubectl: the first file that sets the current context wins.
	const current = found.find(each => 'currentContext' in each && each.currentContext !== undefined);
	return {
		entries: found.flatMap(each => entriesOf(each, each === current)),
		problems: found.flatMap(each => ('problem' in each ? [each.problem] : [])),
		paths,
	};
}

function entriesOf(config: FoundKubeconfig, decides: boolean): ContextEntry[] {
	if ('problem' in config) {
		return [];
	}
	return config.contexts.map(context => ({
		key: `${config.file}#${context.name}`,
		file: config.file,
		context,
		server: config.servers.get(context.cluster) ?? '',
		digest: [`clusters/${context.cluster}`, `users/${context.user}`].map(item => config.digests.get(item)).join(),
		authority: config.digests.get(`authority/${context.cluster}`),
		isCurrent: decides && config.currentContext === context.name,
	}));
}
