import { setTimeout } from 'node:timers/promises';
import type { Activity, Lab } from '../drill.ts';
import { Machines, type Login } from '../machines.ts';
import type { Random } from '../random.ts';
import { whileStopped } from '../targets/service.ts';
import { collect, timeout } from './accesses.ts';
import { watchApiServers } from './back-off.ts';
import { readKeptData, runCanaries } from './canaries.ts';
import { listChores } from './chores.ts';
import { bootNodes, installCluster, type Cluster } from './cluster.ts';
import { prepareHarmlessChanges } from './harmless.ts';
import { controlStaticPods, staticPods } from './services.ts';
import { deployments, openShop, shop } from './shop.ts';
import { listTargets } from './targets.ts';

/** A healthy cluster of kubeadm with one or three control planes, a worker, the add-ons and a shop. */
export async function startKubeadmLab(
	random: Random,
	size = random.pick([1, 1, 1, 1, 3]),
	login: Login = 'sudo',
): Promise<Lab> {
	const machines = new Machines({ deadlineSeconds: 240, usesCgroupV1: true, login });
	try {
		const nodes = await bootNodes(machines, size);
		const finishHarmlessChanges = await prepareHarmlessChanges(nodes, random);
		const cluster = await installCluster(nodes);
		await openShop(cluster);
		return {
			shape: `Kubernetes ${nodes.installed.version}, ${size > 1 ? `${size} control planes` : 'one control plane'}, a worker, ${login}`,
			hosts: cluster.hosts,
			harmless: await finishHarmlessChanges(cluster),
			weights: { object: 5, default: 2, data: 1 },
			// A new leader waits 17 seconds for the lease, and a startup probe up to 20 for its turn.
			healingMs: 50_000,
			cureMs: 120_000,
			activities: listActivities(cluster),
			endBackOff: await watchApiServers(cluster),
			recordHealthy: () => machines.recordHealthy(timeout),
			listChores: ofChores => listChores(cluster, ofChores),
			listTargets: () => listTargets(cluster),
			runCanaries: () => runCanaries(cluster),
			readKeptData: () => readKeptData(cluster),
			collect: suspects => collect(cluster, suspects),
			fix: () => machines.fixOverSsh(timeout),
			close: () => machines.close(),
		};
	} catch (error) {
		await machines.close();
		throw error;
	}
}

function listActivities(cluster: Cluster): Record<string, Activity> {
	const { machines, controlPlanes, request } = cluster;
	const roll = (programs: readonly string[], script: string) => async () => {
		for (const host of controlPlanes) {
			await whileStopped(controlStaticPods(cluster, programs), host, script, 'true');
			await host.run('until curl -fsk -m 2 https://127.0.0.1:6443/readyz; do sleep 1; done');
		}
	};
	const load = async () => {
		const body = { metadata: { generateName: 'order-' }, data: { order: 'x'.repeat(2000) } };
		for (let count = 0; count < 100; count++) await request(`${shop}/configmaps`, { body }).then(() => setTimeout(20));
	};
	const restartedAt = () => ({ spec: { template: { metadata: { annotations: { at: new Date().toISOString() } } } } });
	return {
		'rolling restart': roll(['kube-apiserver'], 'true'),
		renewal: roll(staticPods, 'kubeadm certs renew all'),
		'new release': () => request(`${deployments}/cart`, { method: 'PATCH', body: restartedAt() }),
		load,
		'slow login': () => machines.slowLogins(),
	};
}
