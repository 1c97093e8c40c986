import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import type { Dial } from '../net/access.ts';
import { ProbeError } from '../net/request-failure.ts';
import { etcdPodsIn } from '../kubernetes/analysis/etcd/etcd-pods.ts';
import { forwardTo } from '../kubernetes/client/port-forward.ts';
import { kubernetesResources } from '../model/kubernetes-resources.ts';
import { openCluster, signInMs, type ClusterChoice } from '../kubernetes/client/open-cluster.ts';

/** Time limit for one request: a slow API server needs it for a list. */
const requestMs = 30_000;
/** While a plan replaces a member, the API server of its node accepts connections and cannot serve them. Quorum default. */
const readyMs = 16_000;

/** Client URLs of the etcd members, and port-forwards to them through the API server. Throws without an etcd pod. */
export async function membersOfPods(choice: ClusterChoice): Promise<{ readonly urls: readonly string[]; dial: Dial }> {
	const host = { env: process.env, timeoutMs: signInMs, requestMs, readyMs };
	const { client, lists } = await openCluster(choice, host);
	const { objects } = await lists.all(kubernetesResources.pods, AbortSignal.timeout(requestMs), {
		labelSelector: 'component=etcd',
	});
	const pods = etcdPodsIn(objects);
	if (pods.length === 0) {
		throw new ExpectedError(t('No etcd pods found.'));
	}
	return {
		urls: pods.map(({ clientUrl }) => clientUrl),
		dial: (host, port, signal) => {
			const onHost = pods.filter(({ clientUrl }) => new URL(clientUrl).hostname === host);
			const pod = onHost.find(({ clientUrl }) => Number(new URL(clientUrl).port) === port) ?? onHost[0];
			if (pod === undefined) {
				throw new ProbeError('tcp', t('No etcd pod has the address {0}.', host));
			}
			return forwardTo(client, pod.namespace, pod.name, port)(host, port, signal);
		},
	};
}
