import { join } from 'node:path';
import type { Activity, Lab } from '../drill.ts';
import { Machines, type Login } from '../machines.ts';
import type { Random } from '../random.ts';
import { collect } from './accesses.ts';
import { runCanaries, writeKeptData } from './canaries.ts';
import { listChores } from './chores.ts';
import { enablePasswords, installCluster, launchClient, type Cluster } from './cluster.ts';
import { makeHarmlessChanges } from './harmless.ts';
import { versions } from './programs.ts';
import { chooseShape, describeShape } from './shape.ts';
import { listTargets, programPath } from './targets.ts';

/** A healthy cluster of etcd under systemd, with its data and its application. */
export async function startEtcdLab(
	random: Random,
	shape = chooseShape(random),
	login: Login = 'sudo',
): Promise<Lab & { machines: Machines }> {
	const machines = new Machines({ login });
	try {
		const cluster = await installCluster(machines, shape);
		const harmless = await makeHarmlessChanges(cluster, random);
		await Promise.all(cluster.hosts.map(cluster.start));
		await Promise.all(
			cluster.hosts.map(host => host.run('until systemctl is-active --quiet etcd; do sleep 0.2; done')),
		);
		if (shape.hasPasswords) await enablePasswords(cluster);
		await writeKeptData(cluster);
		startClient(cluster, { writers: 1, pauseMs: 250 });
		return {
			shape: `${describeShape(shape)}, ${login}`,
			machines,
			hosts: cluster.hosts,
			harmless,
			healingMs: 8000,
			cureMs: 40_000,
			activities: listActivities(cluster),
			recordHealthy: () => machines.recordHealthy(),
			listChores: ofChores => listChores(cluster, ofChores),
			listTargets: () => listTargets(cluster),
			runCanaries: () => runCanaries(cluster),
			collect: suspects => collect(cluster, suspects),
			fix: () => machines.fixOverSsh(),
			close: () => machines.close(),
		};
	} catch (error) {
		await machines.close();
		throw error;
	}
}

function startClient(cluster: Cluster, pace: object): void {
	launchClient(cluster, join(import.meta.dirname, 'client.ts'), pace);
}

function listActivities(cluster: Cluster): Record<string, Activity> {
	const { machines, hosts, programs, shape } = cluster;
	const newer = join(programs, versions[versions.indexOf(shape.version) + 1], 'etcd');
	const roll = (before: string) => async () => {
		for (const host of hosts) await host.run(`${before}; systemctl restart etcd; sleep 1`);
	};
	return {
		'rolling restart': roll('true'),
		upgrade: roll(`ln -sf ${newer} ${programPath}`),
		load: async () => startClient(cluster, { writers: 4, pauseMs: 50 }),
		'slow login': () => machines.slowLogins(),
	};
}
