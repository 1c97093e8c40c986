import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import type { Dial } from '../net/access.ts';
import { ProbeError } from '../net/request-failure.ts';
import { etcdPlaces, etcdPodsIn, type EtcdPod } from '../kubernetes/analysis/etcd/etcd-pods.ts';
import { demandStream } from '../kubernetes/client/etcd-routes.ts';
import { forwardTo } from '../kubernetes/client/port-forward.ts';
import { ownName } from '../kubernetes/client/reviews.ts';
import type { KubeObject } from '../model/kubernetes.ts';
import { kubernetesResources } from '../model/kubernetes-resources.ts';
import { PermissionError } from '../model/permission.ts';
import { openCluster, signInMs, type ClusterChoice, type OpenCluster } from '../kubernetes/client/open-cluster.ts';
import { minimalRole } from '../report/minimal-role.ts';
import { RoleRequired } from './role-required.ts';

/** Time limit for one request: a slow API server needs it for a list. */
const requestMs = 30_000;
/** While a plan replaces a member, the API server of its node accepts connections and cannot serve them. Quorum default. */
const readyMs = 16_000;

export interface EtcdPods {
	readonly cluster: OpenCluster;
	readonly pods: readonly EtcdPod[];
	readonly objects: readonly KubeObject[];
}

/** The etcd pods of a control plane, and the API server that leads to them. Throws without an etcd pod. */
export async function openEtcdPods(choice: ClusterChoice): Promise<EtcdPods> {
	const cluster = await openCluster(choice, { env: process.env, timeoutMs: signInMs, requestMs, readyMs });
	const { objects } = await withRole(cluster, signal =>
		cluster.lists.all(kubernetesResources.pods, signal, etcdPlaces[0]),
	);
	const pods = etcdPodsIn(objects);
	if (pods.length === 0) {
		cluster.close();
		throw new ExpectedError(t('No etcd pods found.'));
	}
	return { cluster, pods, objects };
}

/** Throws `RoleRequired` if the user may not run commands in all of the pods. */
export function demandExec({ cluster, pods }: EtcdPods): Promise<void> {
	return withRole(cluster, signal => demandStream(cluster.client, 'exec', pods, signal));
}

/** Adds the role that grants a missing permission to the error. Any error closes the cluster. */
async function withRole<T>(cluster: OpenCluster, work: (signal: AbortSignal) => Promise<T>): Promise<T> {
	const signal = AbortSignal.timeout(requestMs);
	try {
		return await work(signal);
	} catch (error) {
		const failure =
			error instanceof PermissionError
				? new RoleRequired(error.message, minimalRole([error.permission], await ownName(cluster.client, signal)))
				: error;
		cluster.close();
		throw failure;
	}
}

/** Whether the members refuse a client without a certificate. */
export function requireCertificate(pods: readonly EtcdPod[]): boolean {
	return pods.some(({ clientUrl, certificates }) => clientUrl.startsWith('https:') && certificates !== undefined);
}

/** Port-forwards to the members through the API server. Throws without an etcd pod. */
export async function dialThroughPods(choice: ClusterChoice): Promise<Dial> {
	const { cluster, pods } = await openEtcdPods(choice);
	return (host, port, signal) => {
		const onHost = pods.filter(({ clientUrl }) => new URL(clientUrl).hostname === host);
		const pod = onHost.find(({ clientUrl }) => Number(new URL(clientUrl).port) === port) ?? onHost[0];
		if (pod === undefined) {
			throw new ProbeError('tcp', t('No etcd pod has the address {0}.', host));
		}
		return forwardTo(cluster.client, pod.namespace, pod.name, port)(host, port, signal);
	};
}
