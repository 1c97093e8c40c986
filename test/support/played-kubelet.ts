import type { Json } from '../../src/model/kubernetes.ts';
import type { KubeApiServer } from './kube-apiserver.ts';
import { ago, conditionsAs, crashing, kubeEventOf } from './kubernetes-objects.ts';

/**
 * A test double of a kubelet, which runs no container and writes only the status of the pods in a namespace. An image with the tag
 * `missing` cannot be pulled, the variable CRASH ends a container, and each application listens on port 8080.
 */
export function playKubelet(server: KubeApiServer, namespace: string): { stop(): Promise<void> } {
	const pods = `/api/v1/namespaces/${namespace}/pods`;
	const report = async () => {
		const { items } = JSON.parse((await server.request('GET', `${pods}?fieldSelector=status.phase=Pending`)).body);
		for (const pod of items.filter(({ status }) => !status.containerStatuses)) {
			const { status, event } = describe(pod.spec.containers[0]);
			if (event) {
				const { metadata, ...fields } = kubeEventOf('Unhealthy', { ...pod, apiVersion: 'v1', kind: 'Pod' }, event);
				await server.create({ ...fields, metadata: { name: metadata.name, namespace } });
			}
			await server.request('PATCH', `${pods}/${pod.metadata.name}/status`, { status }).catch(unlessDeleted);
		}
	};
	let isStopped = false;
	const running = (async () => {
		while (!isStopped) {
			await report();
			await new Promise(resolve => setTimeout(resolve, 150));
		}
	})();
	return {
		stop() {
			isStopped = true;
			return running;
		},
	};
}

function unlessDeleted(error: Error): void {
	if (!error.message.includes(': 404 ')) throw error;
}

function describe({ name, image, env = [], readinessProbe }): { status: Json; event?: string } {
	const statusOf = (phase: string, isReady: boolean, container: object = {}) => {
		const ready = isReady ? 'True' : 'False';
		const state = { running: { startedAt: ago(20) } };
		return {
			phase,
			startTime: ago(20),
			podIP: '10.244.0.5',
			podIPs: [{ ip: '10.244.0.5' }],
			conditions: conditionsAs({ PodScheduled: 'True', Initialized: 'True', ContainersReady: ready, Ready: ready }, 20),
			containerStatuses: [
				{ name, image, imageID: '', ready: isReady, started: true, restartCount: 0, state, ...container },
			],
		};
	};
	if (image.endsWith(':missing')) {
		const message = `failed to pull and unpack image "${image}": failed to resolve reference "${image}": ${image}: not found`;
		return {
			status: statusOf('Pending', false, { started: false, state: { waiting: { reason: 'ErrImagePull', message } } }),
		};
	}
	if (env.some(variable => variable.name === 'CRASH')) {
		return { status: statusOf('Running', false, { ...crashing(), started: false }) };
	}
	const { port = 8080 } = readinessProbe?.httpGet ?? {};
	const event = `Readiness probe failed: Get "http://10.244.0.5:${port}/": dial tcp 10.244.0.5:${port}: connect: connection refused`;
	return port === 8080 ? { status: statusOf('Running', true) } : { status: statusOf('Running', false), event };
}
