import assert from 'node:assert/strict';
import type { Cluster } from './etcd-cluster.ts';
import type { KubeApiServer } from './kube-apiserver.ts';
import type { KubeletDouble } from './kubelet-double.ts';
import { controlPlaneOf } from './quorum-kubernetes.ts';

/** Where the pods claim that their data directory is on the node. The double has no mounts. */
export const hostDataDir = '/srv/etcd';

/** Registers a node and a pod like kubeadm's for each member. `kubeletPort` can be that of a proxy before the double. */
export async function createEtcdPods(
	server: KubeApiServer,
	kubelet: KubeletDouble,
	etcd: Cluster,
	kubeletPort = kubelet.port,
	hostPathOf = (_dataDir: string) => hostDataDir,
): Promise<void> {
	const { server: files, ca } = etcd.pki ?? assert.fail('The members need TLS.');
	for (const { name, clientUrl, metricsUrl, dataDir, binaries } of etcd.members) {
		const etcdFlags = [
			...[`--advertise-client-urls=${clientUrl}`, `--listen-client-urls=${clientUrl}`, `--data-dir=${dataDir}`],
			...[`--cert-file=${files.cert}`, `--key-file=${files.key}`, `--trusted-ca-file=${ca.cert}`],
			`--listen-metrics-urls=${metricsUrl}`,
		];
		const [node, pod] = controlPlaneOf(name, { kubeletPort, etcdFlags });
		const volumeMounts = [{ name: 'etcd-data', mountPath: dataDir }];
		const containers = [{ ...pod.spec.containers[0], volumeMounts }];
		const volumes = [{ name: 'etcd-data', hostPath: { path: hostPathOf(dataDir) } }];
		await server.createAll([node, { ...pod, spec: { ...pod.spec, containers, volumes } }]);
		const ports = [clientUrl, metricsUrl].map(url => Number(new URL(url).port));
		kubelet.pods.set(`etcd-${name}`, {
			ports: Object.fromEntries(ports.map(port => [port, port])),
			commands: { etcdctl: binaries.etcdctl, ...(binaries.etcdutl && { etcdutl: binaries.etcdutl }) },
		});
	}
}

export async function deleteEtcdPods(server: KubeApiServer, etcd: Cluster): Promise<void> {
	for (const { name } of etcd.members) {
		await server.request('DELETE', `/api/v1/namespaces/kube-system/pods/etcd-${name}?gracePeriodSeconds=0`);
	}
}
