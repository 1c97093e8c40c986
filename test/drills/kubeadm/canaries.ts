import { randomBytes } from 'node:crypto';
import { setTimeout } from 'node:timers/promises';
import type { CanaryFailure, Host } from '../drill.ts';
import type { Cluster } from './cluster.ts';
import { deployments, describeDeployment, describeService, fetchFrom, keptSecret, serve, shop } from './shop.ts';

/** It passes unless it fails or returns false. */
type Canary = readonly [name: string, host: Host | undefined, run: () => Promise<unknown>];

const rolloutMs = 20_000;
const rolloutStages = ['new Deployment', 'pod', 'Service', 'name'];

async function tryAll(canaries: readonly Canary[]): Promise<CanaryFailure[]> {
	const passed = await Promise.all(canaries.map(([, , run]) => run().catch(() => false)));
	return canaries
		.filter((_, index) => passed[index] === false)
		.map(([canary, host]) => ({ canary, ...(host && { host: host.name }) }));
}

/** A component that fails costs redundancy, even if its peers work. */
export async function runCanaries(cluster: Cluster): Promise<CanaryFailure[]> {
	const first = await tryAll([
		...cluster.controlPlanes.flatMap(host => listOfControlPlane(cluster, host)),
		...cluster.hosts.flatMap(host => listOfNode(cluster, host)),
		['administrator', undefined, () => cluster.request(`${shop}/pods`, { as: 'admin' })],
		['application', undefined, async () => (await listPods(cluster, 'cart')).some(isReady)],
	]);
	if (first.length > 0) return first;
	// The later ones cost more.
	const second = await tryAll(cluster.controlPlanes.map(host => useMember(cluster, host)));
	if (second.length > 0) return second.map(failure => ({ ...failure, stage: 1 }));
	return (await rollOut(cluster)).map(failure => ({ ...failure, stage: 2 + rolloutStages.indexOf(failure.canary) }));
}

/** Each API server reads from the member on its own node. */
export function readKeptData(cluster: Cluster): Promise<CanaryFailure[]> {
	return tryAll(cluster.controlPlanes.map(host => readSecret(cluster, host)));
}

function readSecret({ read }: Cluster, at: Host): Canary {
	return ['kept Secret', at, async () => (await read(keptSecret.path, { at })).data.key === keptSecret.value];
}

function isReady({ status }): boolean {
	return status.conditions?.some(each => each.type === 'Ready' && each.status === 'True') ?? false;
}

async function listPods({ read }: Cluster, app: string) {
	return (await read(`${shop}/pods?labelSelector=app=${app}`)).items;
}

/** Larger than a packet. */
function makeValue(): string {
	return randomBytes(2000).toString('hex');
}

function useMember({ etcdctl }: Cluster, at: Host): Canary {
	const [key, value] = [`/canaries/${at.name}`, makeValue()];
	const writeAndRead = async () => {
		await etcdctl(at, `put ${key} ${value}`);
		return (await etcdctl(at, `get ${key}`)).includes(value);
	};
	return ['etcd', at, writeAndRead];
}

function listOfControlPlane(cluster: Cluster, at: Host): Canary[] {
	const { request, read, controlPlanes } = cluster;
	const value = makeValue();
	const useToken = async () => {
		const { status } = await read(`${shop}/serviceaccounts/backup/token`, { at, body: { spec: {} } });
		// Without a valid token, the list of the APIs is forbidden.
		await Promise.all(controlPlanes.map(each => request('/api', { at: each, as: { token: status.token } })));
	};
	const areReady = async () => {
		const selector = `labelSelector=tier=control-plane&fieldSelector=spec.nodeName=${at.name}`;
		return (await read(`/api/v1/namespaces/kube-system/pods?${selector}`)).items.filter(isReady).length === 4;
	};
	return [
		['write', at, () => request(shop, { at, method: 'PATCH', body: { metadata: { annotations: { value } } } })],
		readSecret(cluster, at),
		['token', at, useToken],
		['static pods', at, areReady],
	];
}

function listOfNode({ request, read, controlPlanes }: Cluster, host: Host): Canary[] {
	const readLog = async () => {
		const pods = '/api/v1/namespaces/kube-system/pods';
		const [pod] = (await read(`${pods}?labelSelector=k8s-app=kube-proxy&fieldSelector=spec.nodeName=${host.name}`))
			.items;
		await Promise.all(controlPlanes.map(at => request(`${pods}/${pod.metadata.name}/log?tailLines=1`, { at })));
	};
	return [
		['node', host, async () => isReady(await read(`/api/v1/nodes/${host.name}`))],
		['log', host, readLog],
	];
}

/**
 * A new Deployment with a pod on each node, and a new Service. Each pod calls the web server and its own Service, by address and by
 * name. They stay until the next time, so that a diagnosis sees what a user would see.
 */
async function rollOut(cluster: Cluster): Promise<CanaryFailure[]> {
	const { request, hosts } = cluster;
	const name = `release-${randomBytes(3).toString('hex')}`;
	const call = (canary: string, host: string) =>
		`until ${fetchFrom(host)}; do busybox sleep 0.5; done; echo "${canary} works"`;
	const script = [
		serve,
		call('Service', `$${name.toUpperCase().replace('-', '_')}_SERVICE_HOST`),
		call('Service', '$WEB_SERVICE_HOST'),
		call('name', `${name}.shop.svc.cluster.local.`),
		'exec busybox sleep 86400',
	];
	const apart = { labelSelector: { matchLabels: { app: name } }, topologyKey: 'kubernetes.io/hostname' };
	const pod = {
		tolerations: [{ key: 'node-role.kubernetes.io/control-plane', operator: 'Exists' }],
		affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [apart] } },
	};
	const create = async () => {
		await removeReleases(cluster);
		await request(`${shop}/services`, { body: describeService(name) });
		await request(deployments, { body: describeDeployment(name, script.join('\n'), { replicas: hosts.length, pod }) });
	};
	const refused = await tryAll([['new Deployment', undefined, create]]);
	if (refused.length > 0) return refused;
	for (const deadline = Date.now() + rolloutMs; ;) {
		await setTimeout(2000);
		const failures = await checkRelease(cluster, name).catch(() => [{ canary: 'new Deployment' }]);
		if (failures.length === 0 || Date.now() > deadline) return failures;
	}
}

async function removeReleases({ request, read }: Cluster): Promise<void> {
	for (const path of [deployments, `${shop}/services`]) {
		const names: string[] = (await read(path)).items.map(({ metadata }) => metadata.name);
		for (const name of names.filter(each => each.startsWith('release-'))) {
			await request(`${path}/${name}`, { method: 'DELETE' });
		}
	}
}

async function checkRelease(cluster: Cluster, name: string): Promise<CanaryFailure[]> {
	const pods = await listPods(cluster, name);
	if (pods.length === 0) return [{ canary: 'new Deployment' }];
	const check = async ({ name: host }: Host) => {
		const pod = pods.find(({ spec, status }) => spec.nodeName === host && status.phase === 'Running');
		if (!pod) return [{ canary: 'pod', host }];
		const log = await cluster.request(`${shop}/pods/${pod.metadata.name}/log`);
		if (log.includes('name works')) return [];
		return [{ canary: log.split('Service works').length > 2 ? 'name' : 'Service', host }];
	};
	return (await Promise.all(cluster.hosts.map(check))).flat();
}
