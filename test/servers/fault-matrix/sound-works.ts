import assert from 'node:assert/strict';
import type { Cluster } from '../../support/etcd-cluster.ts';
import { reached } from '../../support/load.ts';
import type { Setup } from './harmed-cluster.ts';
import { settle } from './scene.ts';

/** Maintenance or load that begins a second after a diagnosis with the default window. Its action is to wait. */
export interface SoundWork {
	readonly title: string;
	readonly setup: Setup;
	work(cluster: Cluster): Promise<void>;
	/** The first cause, if there must be one. */
	readonly cause?: string;
}

async function restartEach({ members }: Cluster, downMs: number): Promise<void> {
	for (const member of members) {
		await member.stop();
		await settle(downMs);
		member.launch();
		await member.ready();
		await settle(500);
	}
}

async function defragmentEach(cluster: Cluster): Promise<void> {
	await cluster.fill({ bytes: 8 * 1024 ** 2 });
	for (const endpoint of cluster.endpoints) {
		await cluster.etcdctl(['defrag'], { endpoint });
		await settle(1500);
	}
}

async function writeHeavily(cluster: Cluster): Promise<void> {
	const load = cluster.startLoad(600);
	await reached(load, 400);
	await settle(10_000);
	assert.equal((await load.stop()).failed, 0);
}

export const soundWorks: readonly SoundWork[] = [
	{ title: 'a quick rolling restart', setup: {}, work: all => restartEach(all, 0), cause: 'etcd/member-restarted' },
	{
		title: 'a rolling restart that outlasts the diagnosis',
		setup: { version: '3.5' },
		work: all => restartEach(all, 6500),
		cause: 'etcd/rolling-restart',
	},
	{ title: 'a defragmentation of each member', setup: { isPlain: true }, work: defragmentEach },
	{ title: 'heavy load', setup: { isPlain: true }, work: writeHeavily },
];
