import type { KubernetesProbes } from '../../model/facts.ts';
import { slowCallMs, slowCallsIn } from '../analysis/etcd-calls.ts';
import { etcdPodsIn } from '../analysis/etcd-pods.ts';
import { containerStatusesOf } from '../analysis/pods.ts';
import {
	type ApiServerVersion,
	type Listing,
	type Listings,
	type PodLog,
	fieldOf,
	type KubeadmConfig,
	type KubeObject,
} from '../../model/kubernetes.ts';
import { kubernetesResources, resourceNames } from '../../model/kubernetes-resources.ts';
import { silencesOf } from '../../model/reply.ts';
import { PermissionError } from '../../model/permission.ts';
import { plain } from '../../base/plain.ts';
import { lineCleaner } from '../../base/secrets.ts';
import { onceForRun, sleep } from '../../etcd/client/ask.ts';
import { clockOf } from '../../etcd/client/front.ts';
import { ApiError, type ApiClient, type ApiReader } from './api-client.ts';
import { isAuthorizationError } from '../causes/control-plane-down.ts';
import { apiCalls } from './calls.ts';
import { clusterApiReferences } from './cluster-api-references.ts';
import type { Discovery } from './discovery.ts';
import type { EtcdRouteProbes } from './etcd-routes.ts';
import type { Lists } from './lists.ts';
import { bundleCertificates, secretCertificates } from './object-certificates.ts';
import { certificatesOfApiServer, healthOfApiServer, metricsOfApiServer, versionOfApiServer } from './own-facts.ts';
import type { ListProbes } from './list-probes.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { configDocumentsOf, parseFiles, specsOf } from '../../config/parse/index.ts';
import { cacheSampleOf } from './cache-sample.ts';

export function listProbes(lists: Lists): ListProbes {
	const entries = resourceNames.map(name => [name, onceForRun(signal => lists.all(kubernetesResources[name], signal))]);
	// Each name of the table has its list.
	return Object.fromEntries(entries) as Record<keyof Listings, (signal: AbortSignal) => Promise<Listing>>;
}

/** What can be read from objects alone: of a running cluster, or of a backup of it. */
export function objectProbes(client: ApiReader, discovery: Discovery, listed: ListProbes) {
	return {
		...listed,
		secretCertificates: signal => secretCertificates(client, signal),
		kubeadmConfig: async signal => kubeadmConfigIn((await listed.configMaps(signal)).objects),
		bundleCertificates: async signal => {
			const kinds = [
				listed.validatingWebhookConfigurations,
				listed.mutatingWebhookConfigurations,
				listed.apiServices,
				listed.customResourceDefinitions,
			];
			const all = await Promise.all(kinds.map(list => list(signal)));
			return bundleCertificates(all.flatMap(({ objects }) => objects));
		},
		clusterApiReferences: signal => clusterApiReferences(client, discovery, listed, signal),
	} satisfies Partial<KubernetesProbes>;
}

/** Probes for all facts from an API server. No request is sent before a probe is called. */
export function kubernetesProbes(
	client: ApiClient,
	discovery: Discovery,
	listed: ListProbes,
	etcd: Pick<EtcdRouteProbes, 'access'> & Partial<Pick<EtcdRouteProbes, 'probes'>>,
	windowMs: number,
	withLogs = false,
): KubernetesProbes {
	const version = onceForRun(signal => versionOfApiServer(client, signal));
	const metrics = onceForRun(signal => metricsOfApiServer(client, signal));
	return {
		...objectProbes(client, discovery, listed),
		apiServerHealth: signal => healthOfApiServer(client, signal),
		apiServerMetrics: metrics,
		apiServerMetricsLater: async signal => {
			// Only an old outage needs a second look: a run should not wait for it otherwise.
			if (windowMs === 0 || slowCallsIn(await metrics(signal), slowCallMs).length === 0) {
				return [];
			}
			await sleep(windowMs, signal);
			return metricsOfApiServer(client, signal);
		},
		apiServerVersion: async (signal): Promise<ApiServerVersion> => {
			const { gitVersion, major, minor } = await version(signal);
			return { gitVersion, major, minor };
		},
		cacheSample: signal => cacheSampleOf(client, signal),
		apiServerClock: async signal => {
			const { answer } = await version(signal);
			return clockOf({ ...answer, body: answer.text });
		},
		kubernetesCertificates: async signal => {
			// The TLS handshake belongs to the first connection.
			await version(signal);
			return certificatesOfApiServer(client, signal);
		},
		podLogs: async signal => {
			const { objects } = await listed.pods(signal);
			// Without etcd, a kubelet cannot report that its etcd stopped: it uses the API server on its node.
			const silent = silencesOf((await etcd.probes?.statuses(signal).catch(orNone)) ?? []);
			// Logs of healthy members add nothing to their metrics.
			const isDown = (pod: KubeObject) =>
				!containerStatusesOf(pod).every(({ ready }) => ready) ||
				etcdPodsIn([pod]).some(({ clientUrl }) => silent.some(({ endpoint }) => endpoint === clientUrl));
			const pods = etcdPodsIn(objects.filter(pod => withLogs || isDown(pod)));
			return Promise.all(pods.map(pod => logOf(client, pod, signal)));
		},
		etcdAccess: signal => etcd.access(signal),
	};
}

function orNone(error: unknown): [] {
	if (error instanceof ExpectedError) {
		return [];
	}
	throw error;
}

/** The end of a log; empty if the pod has none yet. */
async function logOf(
	client: ApiClient,
	{ namespace, name }: { readonly namespace: string; readonly name: string },
	signal: AbortSignal,
): Promise<PodLog> {
	const log = { namespace, pod: name, container: 'etcd', previous: false };
	try {
		const { text } = await client.text(apiCalls.log(namespace, name, 'etcd', 500, false), signal);
		const clean = lineCleaner();
		const lines = text
			.split('\n')
			.filter(line => line !== '')
			.map(line => plain(clean(line), 2000));
		return { ...log, lines };
	} catch (error) {
		if (error instanceof ApiError && error.status === 403) {
			throw new PermissionError({ verbs: ['get'], group: '', resource: 'pods/log', namespace, names: [name] });
		}
		if (error instanceof ApiError && isAuthorizationError(error.message)) {
			// The kubelet runs, which its log cannot show.
			return { ...log, lines: [plain(error.message, 2000)] };
		}
		throw error;
	}
}

/** The settings in kubeadm's ConfigMap, if it exists, without secrets. */
export function kubeadmConfigIn(configMaps: readonly KubeObject[]): { readonly config?: KubeadmConfig } {
	const map = configMaps.find(
		({ metadata: { name, namespace } }) => name === 'kubeadm-config' && namespace === 'kube-system',
	);
	const text = map && fieldOf(map, 'data', 'ClusterConfiguration');
	if (typeof text !== 'string') {
		return {};
	}
	const set = parseFiles([{ path: 'kubeadm-config', text }]);
	const fields = specsOf(set).find(({ component }) => component === 'kubeadm')?.flags;
	if (fields === undefined) {
		throw new ExpectedError(t('The ConfigMap kubeadm-config does not contain a readable ClusterConfiguration.'));
	}
	return { config: { apiVersion: configDocumentsOf(set)[0]?.apiVersion ?? '', fields } };
}
