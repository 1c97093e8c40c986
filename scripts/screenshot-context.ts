import { setTimeout } from 'node:timers/promises';
import type { KubeObject } from '../src/model/kubernetes.ts';
import type { Cluster } from '../test/support/etcd-cluster.ts';
import { startKubeApiServer, type KubeApiServer } from '../test/support/kube-apiserver.ts';
import { KubeStage } from '../test/support/kube-stage.ts';
import { startKubelet, type KubeletDouble } from '../test/support/kubelet-double.ts';
import { controlPlaneNodeOf, nodeOf, podOf, staticPodOf } from '../test/support/kubernetes-objects.ts';

/** What a window is opened on. */
export interface Scene {
	readonly etcd: Cluster;
	/** Without one, the workspace has a connection to etcd. */
	readonly kubeconfig?: string;
	readonly settings?: Readonly<Record<string, unknown>>;
	/** Runs while the page is open, so that its charts have something to show. */
	play?(): Promise<void>;
	close(): Promise<void>;
}

const MiB = 1024 ** 2;
const quotaBytes = 192 * MiB;
/** Only their leases exist. */
const otherApiServers = ['apiserver-cp-2', 'apiserver-cp-3'];
const churn = { valueBytes: 64 * 1024, keys: 256, prefix: 'churn' };

export interface ContextScene extends Scene {
	readonly server: KubeApiServer;
	readonly kubelet: KubeletDouble;
	readonly kubeconfig: string;
}

/** A real API server on three real members. No kubelet runs: nodes and pods are only objects. */
export async function startContext(prepare?: (server: KubeApiServer) => Promise<void>): Promise<ContextScene> {
	const names = ['cp-1', 'cp-2', 'cp-3'];
	const server = await startKubeApiServer({
		minor: '1.36',
		etcd: { size: 3, names, quotaBytes, tls: true, metricsUrls: true },
	});
	const kubelet = await startKubelet(server.pki);
	const { etcd } = server;
	const close = () => kubelet.close().finally(() => server.close());
	try {
		await createObjects(server, kubelet);
		await prepare?.(server);
	} catch (error) {
		await close();
		throw error;
	}
	const files = { caFile: etcd.tls?.ca, certFile: etcd.tls?.cert, keyFile: etcd.tls?.key };
	const settings = { 'quorum.route': 'direct', 'quorum.etcdCertificates': { prod: files } };
	return { etcd, server, kubelet, kubeconfig: server.kubeconfig({ name: 'prod' }), settings, close };
}

/** One member nears its quota. */
export async function startFullContext(): Promise<Scene> {
	const scene = await startContext(async ({ etcd }) => {
		await etcd.fill({ bytes: 150 * MiB, ...churn });
		await etcd.etcdctl(['compact', await etcd.revision(), '--physical']);
		for (const index of [0, 1]) {
			await etcd.etcdctl(['defrag', '--command-timeout=60s'], { endpoint: etcd.member(index).clientUrl });
		}
	});
	return { ...scene, play: () => play(scene.server) };
}

/** Writes what the node controller would. */
export async function stopWorker(server: KubeApiServer): Promise<void> {
	const lastTransitionTime = new Date().toISOString().replace(/\.\d+/, '');
	const conditions = [{ type: 'Ready', status: 'Unknown', reason: 'NodeStatusUnknown', lastTransitionTime }];
	await server.request('PATCH', '/api/v1/nodes/worker-2/status', { status: { conditions } });
}

/** Adds a pod of the Deployment `cart` that needs a missing ConfigMap. */
export async function failDeployment(server: KubeApiServer): Promise<void> {
	const owner = { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'cart-7dcdcf9d77', uid: 'cart', controller: true };
	const waiting = { reason: 'CreateContainerConfigError', message: 'configmap "prices" not found' };
	const pod = podOf(`${owner.name}-c5t6p`, {
		node: 'worker-1',
		phase: 'Pending',
		meta: { labels: { 'pod-template-hash': '7dcdcf9d77' }, ownerReferences: [owner] },
		container: { envFrom: [{ configMapRef: { name: 'prices' } }] },
		states: { Ready: 'False' },
		running: { ready: false, state: { waiting } },
	});
	await new KubeStage(server).put([['pods', [pod]]]);
}

async function createObjects(server: KubeApiServer, kubelet: KubeletDouble): Promise<void> {
	const { members, pki } = server.etcd;
	const status = {
		addresses: [{ type: 'InternalIP', address: '127.0.0.1' }],
		daemonEndpoints: { kubeletEndpoint: { Port: kubelet.port } },
	};
	const names = [...members.map(({ name }) => name), 'worker-1', 'worker-2'];
	const nodes = names.map((name, index) =>
		(index < members.length ? controlPlaneNodeOf : nodeOf)(name, { status, spec: { podCIDR: `10.244.${index}.0/24` } }),
	);
	const pods: KubeObject[] = [
		podOf('web', { node: 'worker-1', container: { resources: { limits: { memory: '256Mi' } } } }),
	];
	for (const { name, clientUrl, metricsUrl = '', binaries } of members) {
		const flags = {
			'advertise-client-urls': clientUrl,
			'listen-client-urls': clientUrl,
			'listen-metrics-urls': metricsUrl,
			'quota-backend-bytes': String(quotaBytes),
			'cert-file': pki?.server.cert ?? '',
			'key-file': pki?.server.key ?? '',
			'trusted-ca-file': pki?.ca.cert ?? '',
		};
		const others = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];
		pods.push(staticPodOf('etcd', name, { flags }), ...others.map(component => staticPodOf(component, name)));
		const ports = [clientUrl, metricsUrl].map(url => Number(new URL(url).port));
		kubelet.pods.set(`etcd-${name}`, {
			ports: Object.fromEntries(ports.map(port => [port, port])),
			commands: { etcdctl: binaries.etcdctl },
		});
	}
	await new KubeStage(server).put([
		['nodes', nodes],
		['pods', pods],
	]);
	const api = 'rbac.authorization.k8s.io';
	await server.create({
		apiVersion: `${api}/v1`,
		kind: 'ClusterRoleBinding',
		metadata: { name: 'kubeadm:apiserver-kubelet-client' },
		roleRef: { apiGroup: api, kind: 'ClusterRole', name: 'system:kubelet-api-admin' },
		subjects: [{ apiGroup: api, kind: 'User', name: 'kube-apiserver-kubelet-client' }],
	});
	for (const name of otherApiServers) {
		const metadata = {
			name,
			namespace: 'kube-system',
			labels: { 'apiserver.kubernetes.io/identity': 'kube-apiserver' },
		};
		await server.create({ apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata, spec: describeLease(name) });
	}
}

function describeLease(holderIdentity: string) {
	return { holderIdentity, leaseDurationSeconds: 3600, renewTime: new Date().toISOString().replace('Z', '000Z') };
}

/** Writes for 80 s. */
async function play(server: KubeApiServer): Promise<void> {
	for (let step = 0; step < 16; step++) {
		for (const name of otherApiServers) {
			const path = `/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/${name}`;
			await server.request('PATCH', path, { spec: describeLease(name) });
		}
		await Promise.all([setTimeout(5000), server.etcd.fill({ bytes: MiB, ...churn })]);
	}
}
