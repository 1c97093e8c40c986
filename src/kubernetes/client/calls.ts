import { ExpectedError } from '../../base/errors.ts';
import { logLimitBytes } from '../../model/connections/probe-lines.ts';
import type { KubernetesResource } from '../../model/kubernetes-resources.ts';
import { t } from '../../base/localize.ts';

/** One request to an API server. Only this file and the plan runner create them. */
export interface ApiCall {
	readonly verb: 'GET' | 'POST' | 'PATCH' | 'DELETE';
	readonly path: string;
	readonly body?: string;
	/** Default: JSON. */
	readonly contentType?: string;
	/** The requested WebSocket protocol. */
	readonly upgrade?: string;
	/** In addition to JSON. */
	readonly accept?: string;
	/** Calls with the same name share a connection, and so one of the API servers behind a load balancer. */
	readonly connection?: string;
}

/** A permission to check in an access review. */
export interface Review {
	readonly verb: 'get' | 'list' | 'watch' | 'create' | 'patch';
	readonly resource: string;
	readonly group?: string;
	readonly subresource?: string;
	readonly namespace?: string;
	/** Checks a single object, because a role can be limited to object names. */
	readonly name?: string;
}

export interface ListQuery {
	readonly namespace?: string;
	readonly limit?: number;
	readonly continue?: string;
	readonly resourceVersion?: string;
	readonly labelSelector?: string;
	readonly fieldSelector?: string;
}

/** Pages with information about the API server itself. */
export type ApiPage =
	| '/version'
	| '/livez?verbose&exclude=etcd'
	| '/readyz'
	| '/readyz?verbose&exclude=etcd-readiness'
	| '/metrics'
	| '/apis';

/** The etcdctl commands that can run in an etcd pod; all are read-only. */
export const etcdctlCommands = {
	status: ['endpoint', 'status'],
	health: ['endpoint', 'health'],
	hash: ['endpoint', 'hashkv'],
	members: ['member', 'list'],
	alarms: ['alarm', 'list'],
	version: ['version'],
} as const;
export type EtcdctlCommand = keyof typeof etcdctlCommands;

const metadataObject = 'application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1';
const metadataList = 'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1';

/**
 * The allow-list of requests to an API server; none changes an object. Reviews are POST requests but only return
 * information. Port-forwards carry only allowed etcd requests, and pods run only `etcdctlCommands`.
 */
export const apiCalls = {
	page: (path: ApiPage): ApiCall => ({
		verb: 'GET',
		path,
		...(path === '/metrics' ? { accept: 'text/plain', connection: 'metrics' } : { accept: '*/*' }),
	}),
	/** With connections of its own, so that it never waits behind lists that wait for etcd. */
	health: (path: ApiPage): ApiCall => ({ verb: 'GET', path, accept: '*/*', connection: 'health' }),
	resources: (group: string, version: string): ApiCall => ({
		verb: 'GET',
		path: group === '' ? `/api/${segment(version)}` : `/apis/${segment(group)}/${segment(version)}`,
	}),
	list: (resource: KubernetesResource, version: string, query: ListQuery): ApiCall => ({
		verb: 'GET',
		path: `${collectionOf(resource, version, query.namespace)}${queryOf(query)}`,
		...(resource.metadataOnly && { accept: metadataList }),
	}),
	/** The columns of `kubectl get`, without the objects. */
	table: (resource: KubernetesResource, version: string, query: ListQuery): ApiCall => ({
		verb: 'GET',
		path: `${collectionOf(resource, version, query.namespace)}${queryOf(query, { includeObject: 'None' })}`,
		accept: 'application/json;as=Table;g=meta.k8s.io;v=v1,application/json',
	}),
	get: (resource: KubernetesResource, version: string, namespace: string | undefined, name: string): ApiCall => ({
		verb: 'GET',
		path: `${collectionOf(resource, version, namespace)}/${segment(name)}`,
	}),
	watch: (resource: KubernetesResource, version: string, query: ListQuery, timeoutSeconds: number): ApiCall => ({
		verb: 'GET',
		path: `${collectionOf(resource, version, query.namespace)}${queryOf(query, {
			watch: '1',
			allowWatchBookmarks: 'true',
			timeoutSeconds: String(timeoutSeconds),
		})}`,
		...(resource.metadataOnly && { accept: metadataObject }),
		connection: 'watch',
	}),
	/** With times, which the lines of CoreDNS lack. */
	recentLog: (namespace: string, pod: string, container: string): ApiCall => ({
		verb: 'GET',
		path: `${podPath(namespace, pod)}/log?${new URLSearchParams({
			container,
			tailLines: '300',
			sinceSeconds: '600',
			limitBytes: logLimitBytes.tail,
			timestamps: 'true',
		})}`,
		accept: '*/*',
	}),
	log: (namespace: string, pod: string, container: string, tailLines: number, previous: boolean): ApiCall => ({
		verb: 'GET',
		path: `${podPath(namespace, pod)}/log?${new URLSearchParams({
			container,
			tailLines: String(tailLines),
			limitBytes: logLimitBytes.tail,
			...(previous && { previous: 'true' }),
		})}`,
		accept: '*/*',
	}),
	/** Each line starts with its time. The lines since `sinceTime` come first, at most `tailLines`. */
	followLog: (
		namespace: string,
		pod: string,
		container: string,
		from: { readonly sinceTime?: string; readonly tailLines?: string },
	): ApiCall => ({
		verb: 'GET',
		path: `${podPath(namespace, pod)}/log?${new URLSearchParams({
			container,
			follow: 'true',
			timestamps: 'true',
			limitBytes: logLimitBytes.stream,
			...from,
		})}`,
		accept: '*/*',
	}),
	/** As `followLog`, but it ends with the last line. */
	timedLog: (namespace: string, pod: string, container: string, tailLines: number, previous: boolean): ApiCall => ({
		verb: 'GET',
		path: `${podPath(namespace, pod)}/log?${new URLSearchParams({
			container,
			timestamps: 'true',
			tailLines: String(tailLines),
			limitBytes: logLimitBytes.stream,
			...(previous && { previous: 'true' }),
		})}`,
		accept: '*/*',
	}),
	/** Needs `enableSystemLogQuery` in the configuration of the kubelet. */
	kubeletLog: (node: string, tailLines: number, previousBoot: boolean): ApiCall => ({
		verb: 'GET',
		path: `/api/v1/nodes/${segment(node)}/proxy/logs/?query=kubelet&tailLines=${Math.trunc(tailLines)}${previousBoot ? '&boot=-1' : ''}`,
		accept: '*/*',
	}),
	/** The configuration in effect of a kubelet. */
	kubeletConfig: (node: string): ApiCall => ({ verb: 'GET', path: `/api/v1/nodes/${segment(node)}/proxy/configz` }),
	/** Includes the free space of the kubelet's disk. */
	kubeletStats: (node: string): ApiCall => ({
		verb: 'GET',
		path: `/api/v1/nodes/${segment(node)}/proxy/stats/summary`,
	}),
	review: ({ group = '', ...asked }: Review): ApiCall => ({
		verb: 'POST',
		path: '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews',
		body: JSON.stringify({
			apiVersion: 'authorization.k8s.io/v1',
			kind: 'SelfSubjectAccessReview',
			spec: { resourceAttributes: { group, ...asked } },
		}),
	}),
	whoAmI: (): ApiCall => ({
		verb: 'POST',
		path: '/apis/authentication.k8s.io/v1/selfsubjectreviews',
		body: JSON.stringify({ apiVersion: 'authentication.k8s.io/v1', kind: 'SelfSubjectReview' }),
	}),
	portForward: (namespace: string, pod: string, port: number): ApiCall => ({
		verb: 'GET',
		path: `${podPath(namespace, pod)}/portforward?ports=${Math.trunc(port)}`,
		upgrade: 'v4.channel.k8s.io',
	}),
	/** Arguments are passed without a shell. */
	etcdctl: (
		where: { readonly namespace: string; readonly pod: string; readonly container: string },
		flags: EtcdctlFlags,
		command: EtcdctlCommand,
		revision?: number,
	): ApiCall => {
		const timeout = `--command-timeout=${flags.timeoutSeconds}s`;
		const at = revision === undefined ? [] : [`--rev=${revision}`];
		const argv = [...etcdctlWords(flags), timeout, ...etcdctlCommands[command], ...at, '--write-out=json'];
		const query = new URLSearchParams({ container: where.container, stdout: 'true', stderr: 'true' });
		argv.forEach(word => query.append('command', word));
		return {
			verb: 'GET',
			path: `${podPath(where.namespace, where.pod)}/exec?${query}`,
			upgrade: 'v4.channel.k8s.io',
		};
	},
} as const;

/** Paths inside the pod, from the pod's command line. */
export interface EtcdctlFlags {
	readonly endpoint?: string | undefined;
	readonly caFile?: string | undefined;
	readonly certFile?: string | undefined;
	readonly keyFile?: string | undefined;
	/** Only for the loopback address of the pod. */
	readonly skipVerify?: boolean | undefined;
	/** Names of the variables in the container. */
	readonly variables?: readonly string[] | undefined;
	readonly timeoutSeconds: number;
}

/** etcdctl exits if a flag and its variable are both set. The certificates in variables are kept, but not the endpoints. */
export function etcdctlWords(flags: Omit<EtcdctlFlags, 'timeoutSeconds'>): string[] {
	const { endpoint, variables = [] } = flags;
	const isSet = (flag: string): boolean => variables.includes(`ETCDCTL_${flag.toUpperCase().replaceAll('-', '_')}`);
	const words = endpoint !== undefined && isSet('endpoints') ? ['env', '-u', 'ETCDCTL_ENDPOINTS'] : [];
	words.push('etcdctl');
	if (endpoint !== undefined) {
		words.push(`--endpoints=${endpoint}`);
	}
	for (const [flag, value] of Object.entries({ cacert: flags.caFile, cert: flags.certFile, key: flags.keyFile })) {
		if (value !== undefined && !isSet(flag)) {
			words.push(`--${flag}=${value}`);
		}
	}
	if (flags.skipVerify && !isSet('insecure-skip-tls-verify')) {
		words.push('--insecure-skip-tls-verify');
	}
	return words;
}

function collectionOf({ group, plural }: KubernetesResource, version: string, namespace: string | undefined): string {
	const root = group === '' ? `/api/${version}` : `/apis/${group}/${version}`;
	return namespace === undefined ? `${root}/${plural}` : `${root}/namespaces/${segment(namespace)}/${plural}`;
}

function podPath(namespace: string, pod: string): string {
	return `/api/v1/namespaces/${segment(namespace)}/pods/${segment(pod)}`;
}

/** Throws for an invalid name, which could otherwise change the path. */
function segment(name: string): string {
	if (name === '' || name === '.' || name === '..') {
		throw new ExpectedError(t('"{0}" is not a valid object name.', name));
	}
	return encodeURIComponent(name);
}

function queryOf({ namespace: _, ...query }: ListQuery, more: Readonly<Record<string, string>> = {}): string {
	const given = Object.entries({ ...query, ...more }).filter(([, value]) => value !== undefined);
	const text = new URLSearchParams(Object.fromEntries(given.map(([key, value]) => [key, String(value)]))).toString();
	return text === '' ? '' : `?${text}`;
}
