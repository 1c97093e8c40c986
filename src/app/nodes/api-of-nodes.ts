import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { Sampling } from '../../base/sampling.ts';
import { onceForRun } from '../../etcd/client/ask.ts';
import { componentSpecsOf } from '../../kubernetes/analysis/component-specs.ts';
import { distributionOf } from '../../kubernetes/analysis/etcd/etcd-pods.ts';
import type { ApiClient } from '../../kubernetes/client/api-client.ts';
import { openCluster, openWithAccess, type OpenCluster } from '../../kubernetes/client/open-cluster.ts';
import { confirmHealth } from '../../kubernetes/client/confirm-health.ts';
import { certificatesOfApiServer } from '../../kubernetes/client/own-facts.ts';
import { kubernetesProbes, listProbes } from '../../kubernetes/client/probes.ts';
import type { Probes } from '../../model/facts.ts';
import type { HostKubeconfig } from '../../model/host.ts';
import type { EtcdAccess, KubernetesCertificates } from '../../model/kubernetes.ts';
import { PermissionError } from '../../model/permission.ts';
import { asStranger, secureContextOf } from '../../net/access.ts';
import { PageReader } from '../../net/http.ts';
import type { DiagnoseOptions } from '../diagnosis.ts';
import { limitsOf, orUnknown, signsOf, type KubernetesHost } from '../kubernetes/diagnose.ts';
import { adminOfHost } from './cluster-of-host.ts';
import type { NodeProbes } from './etcd-of-nodes.ts';
import { readCertificates, type OpenNode } from './open-node.ts';

/** Each one takes several processes on the node. */
const tunnelConnections = 4;
const handshakeMs = 3000;

/**
 * Asks the API server with the kubeconfig of the administrator. If it does not respond, there are only the probes of
 * its health and certificates. Throws `ExpectedError` if no node has such a kubeconfig.
 */
export async function openApi(
	nodes: readonly OpenNode[],
	options: DiagnoseOptions & Sampling,
	host: KubernetesHost,
): Promise<NodeProbes> {
	const best = chooseAdmin(nodes);
	const cluster = await openFrom(best.node, best.kubeconfig, options.timeoutMs, host);
	const { client, close } = cluster;
	const asking = confirmHealth(client, options.timeoutMs, host.signal);
	const health = await asking.catch((error: unknown) => (error instanceof ExpectedError ? error : undefined));
	const own: Partial<Probes> = {
		apiServerHealth: () => asking,
		kubernetesCertificates: signal =>
			best.node.remote
				? certificatesFrom(best.node, best.kubeconfig, client, signal)
				: certificatesOfApiServer(client, signal),
	};
	if (health instanceof PermissionError || (!(health instanceof ExpectedError) && !health?.silence)) {
		return { probes: { ...probesOf(cluster, options), ...own }, close };
	}
	return { probes: own, gap: health instanceof ExpectedError ? health.message : undefined, close };
}

/** The node whose kubeconfig of the administrator is most likely to work. Throws `ExpectedError` if none has one. */
export function chooseAdmin<Node extends Pick<OpenNode, 'state'>>(
	nodes: readonly Node[],
): { readonly node: Node; readonly kubeconfig: HostKubeconfig } {
	const admins = nodes.flatMap(node => {
		const admin = adminOfHost(node.state);
		const responds = ['ok', 'denied'].includes(admin?.kubeconfig.health?.outcome ?? '');
		return admin ? [{ node, ...admin, rank: 2 * Number(admin.isUsable) + Number(responds) }] : [];
	});
	const [best] = admins.toSorted((a, b) => b.rank - a.rank);
	if (best === undefined) {
		throw new ExpectedError(t('No kubeconfig of an administrator could be read on these hosts.'));
	}
	return best;
}

/** Without the client certificate, TLS ends on this machine, so that the certificate of the server is visible. */
async function certificatesFrom(
	{ state }: OpenNode,
	{ clientCertificate }: HostKubeconfig,
	api: ApiClient,
	signal: AbortSignal,
): Promise<KubernetesCertificates> {
	const access = asStranger(api.access.tls);
	const reader = new PageReader(
		api.server,
		access,
		api.server.protocol === 'https:' ? secureContextOf(access) : undefined,
	);
	await reader
		.get('/livez', AbortSignal.any([signal, AbortSignal.timeout(handshakeMs)]))
		.catch(orUnknown)
		.finally(() => reader.close());
	const { handshake } = reader;
	const client = state.certificates.find(({ path }) => path === clientCertificate)?.certificate;
	return {
		...(await certificatesOfApiServer(api, signal)),
		...(handshake && { handshake }),
		...(client && { client }),
	};
}

function probesOf(cluster: OpenCluster, options: DiagnoseOptions & Sampling): Partial<Probes> {
	const listed = listProbes(cluster.lists);
	const access = onceForRun(async (signal): Promise<EtcdAccess> => ({
		...distributionOf(await signsOf(cluster, listed, signal)),
		steps: [],
	}));
	return {
		...kubernetesProbes(cluster.client, cluster.discovery, listed, { access }, options, options.withLogs),
		manifests: async signal => componentSpecsOf((await listed.pods(signal)).objects),
	};
}

async function openFrom(
	{ name, remote }: OpenNode,
	kubeconfig: HostKubeconfig,
	timeoutMs: number,
	{ env }: KubernetesHost,
): Promise<OpenCluster> {
	return remote
		? openThroughNode(name, remote, kubeconfig, timeoutMs)
		: openCluster({ file: kubeconfig.path }, { env, ...limitsOf(timeoutMs) });
}

/** TLS ends on the node, so that the key of its kubeconfig stays there. */
export async function openThroughNode(
	name: string,
	remote: NonNullable<OpenNode['remote']>,
	{ path, server }: Pick<HostKubeconfig, 'path' | 'server'>,
	timeoutMs: number,
): Promise<OpenCluster> {
	const url = URL.parse(server ?? '');
	if (!url || !/^https?:$/.test(url.protocol)) {
		throw new ExpectedError(t('Cluster "{0}" has no valid server URL.', path));
	}
	const ca = await readCertificates(remote.shell, path, timeoutMs, 'certificate-authority');
	const tls = { ...(ca && { ca }), dial: remote.tunnel.dialAs({ kubeconfig: path }, timeoutMs / 2), isTlsRemote: true };
	// The proxy variables of this machine do not apply on the node.
	const apiHost = { env: {}, ...limitsOf(timeoutMs), maxRequests: tunnelConnections };
	return openWithAccess({ server: url, tls, user: { kind: 'none' } }, { name, cluster: name, user: '' }, apiHost);
}
