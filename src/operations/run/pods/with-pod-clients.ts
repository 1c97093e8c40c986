import { absolutePath, hostPathOf } from '../../../base/host-paths.ts';
import { demandExec, openEtcdPods, type EtcdPods } from '../../../connect/members-of-pods.ts';
import type { Budget } from '../../../etcd/client/member-client.ts';
import { findDataDir, type EtcdPod } from '../../../kubernetes/analysis/etcd/etcd-pods.ts';
import { etcdctlWords } from '../../../kubernetes/client/calls.ts';
import { etcdctlFlagsOf } from '../../../kubernetes/client/etcdctl-probes.ts';
import type { ClusterChoice } from '../../../kubernetes/client/open-cluster.ts';
import { fieldOf, itemsOf, textOf, type KubeObject } from '../../../model/kubernetes.ts';
import type { MemberPod } from '../../cluster-state.ts';
import type { MemberWork } from '../etcd/member-reader.ts';
import { PodClient } from './pod-client.ts';

/** Reads the members of a control plane with etcdctl in their pods. Throws `RoleRequired` if the user may not. */
export async function withPodClients<T>(choice: ClusterChoice, budget: Budget, work: MemberWork<T>): Promise<T> {
	const opened = await openEtcdPods(choice);
	const ended = new AbortController();
	const signal = AbortSignal.any([budget.signal, ended.signal]);
	const open = (url: string, timeoutMs = budget.timeoutMs) => new PodClient(opened, url, { timeoutMs, signal });
	try {
		await demandExec(opened);
		const pods = opened.pods.map(pod => describePod(pod, opened, choice));
		const clients = pods.map(({ endpoint }) => open(endpoint));
		return await work(clients, open, { context: opened.cluster.context.name, pods });
	} finally {
		ended.abort();
		opened.cluster.close();
	}
}

/** Always names the context, because the current one can change before the user runs a printed command. */
function describePod(pod: EtcdPod, { cluster, objects }: EtcdPods, { file }: ClusterChoice): MemberPod {
	const { namespace, name, container, node, clientUrl } = pod;
	const path = absolutePath(findDataDir(pod));
	const object = objects.find(({ metadata }) => metadata.name === name);
	const hostPath = findHostPath(object, container, path);
	return {
		endpoint: clientUrl,
		node,
		kubectl: ['kubectl', ...(file ? [`--kubeconfig=${file}`] : []), `--context=${cluster.context.name}`],
		exec: [`--namespace=${namespace}`, 'exec', name, `--container=${container}`, '--'],
		etcdctl: etcdctlWords(etcdctlFlagsOf(pod)),
		dataDir: hostPath === undefined ? undefined : { path, hostPath },
	};
}

/** Undefined unless the container can write to the folder, and it is at a known path of the node. */
function findHostPath(pod: KubeObject | undefined, containerName: string, path: string): string | undefined {
	const container = itemsOf(pod, 'spec', 'containers').find(each => textOf(each, 'name') === containerName);
	const mounts = itemsOf(container, 'volumeMounts').map(mount => {
		const volume = itemsOf(pod, 'spec', 'volumes').find(each => textOf(each, 'name') === textOf(mount, 'name'));
		const root = textOf(volume, 'hostPath', 'path');
		const isUsable = root !== undefined && fieldOf(mount, 'readOnly') !== true && !textOf(mount, 'subPathExpr');
		return {
			path: absolutePath(textOf(mount, 'mountPath') ?? ''),
			hostPath: isUsable ? `${root}/${textOf(mount, 'subPath') ?? ''}` : undefined,
		};
	});
	return hostPathOf({ mounts }, path);
}
