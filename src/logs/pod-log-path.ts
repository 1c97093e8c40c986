/** What the path of a log says about its container. */
export interface PodLogPath {
	/** The path before the folders that name the pod. */
	readonly root: string;
	readonly namespace: string;
	/** In a bundle of Talos, it can be the name of the container. */
	readonly pod: string;
	readonly container: string | undefined;
	/** It is in /var/log/containers, which has the logs of /var/log/pods again. */
	readonly isCopy: boolean;
}

const name = String.raw`[a-z\d][a-z\d.-]{0,252}`;
const [namespace, pod, container] = ['namespace', 'pod', 'container'].map(group => `(?<${group}>${name})`);

/** Source: the kubelet, must-gather, troubleshoot.sh and talosctl support. */
const layouts = [
	String.raw`(?:pods/)?${namespace}_${pod}_[\da-f-]{32,36}/${container}/\d+\.log`,
	String.raw`(?<copy>containers/)?${pod}_${namespace}_${container}-[\da-f]{64}\.log`,
	String.raw`namespaces/${namespace}/pods/${pod}/${container}/${name}/logs/\w+\.log`,
	String.raw`pods/logs/${namespace}/${pod}/${container}\.log`,
	String.raw`kubernetes-logs/${namespace}/${pod}(?<!-exited)(?:-exited)?\.log`,
].map(layout => new RegExp(`(?<=^|/)${layout}[^/]*$`));

export function parsePodLogPath(path: string): PodLogPath | undefined {
	const text = path.replaceAll('\\', '/');
	const found = layouts.map(layout => layout.exec(text)).find(match => match !== null);
	if (!found?.groups) {
		return undefined;
	}
	const { namespace = '', pod = '', container, copy } = found.groups;
	return { root: text.slice(0, found.index), namespace, pod, container, isCopy: copy !== undefined };
}

/** Leaves out the logs in `containers/` if `pods/` beside it has at least as many of that container. */
export function withoutCopies(paths: readonly string[]): string[] {
	const logs = paths.flatMap(path => {
		const parsed = parsePodLogPath(path);
		return parsed ? [{ path, ...parsed }] : [];
	});
	const byContainer = Map.groupBy(logs, each => [each.root, each.namespace, each.pod, each.container].join('/'));
	const repeated = new Set(
		[...byContainer.values()].flatMap(own => {
			const copies = own.filter(({ isCopy }) => isCopy).map(({ path }) => path);
			return copies.length * 2 <= own.length ? copies : [];
		}),
	);
	return paths.filter(path => !repeated.has(path));
}
