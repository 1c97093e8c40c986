import assert from 'node:assert/strict';
import { closeSync, openSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import type { Journal } from '../../src/operations/journal.ts';
import { allJournals } from '../../src/operations/run/plans.ts';
import { cluster, type NodeName } from '../support/kubeadm-cluster.ts';
import { makeTempDir } from '../support/temp-dir.ts';

/** cp1 and cp2 lose power, and start again with a damaged database. Their kubelets then find no API server. */
export async function cutPower(): Promise<void> {
	const nodes = ['cp1', 'cp2'] as const;
	await Promise.all(nodes.map(node => cluster.halt(node)));
	for (const node of nodes) {
		const database = openSync(join(cluster.dataDir(node), 'member', 'snap', 'db'), 'r+');
		writeSync(database, Buffer.alloc(400 * 4096), 0, 400 * 4096, 2 * 4096);
		closeSync(database);
	}
	await Promise.all(nodes.map(node => cluster.boot(node)));
}

export async function saveSnapshot(): Promise<string> {
	const file = join(makeTempDir('snapshot'), 'saved.db');
	const args = ['snapshot', 'save', file, ...cluster.endpoints, ...cluster.certificates, '--yes'];
	const { code, stderr } = await cluster.quorum(
		{ XDG_STATE_HOME: makeTempDir('state') },
		...[...args, '--cluster', await cluster.id()],
	);
	assert.equal(code, 0, stderr);
	return file;
}

/** Runs a command with the hosts of the lab. Its plan must complete. */
export async function runPlan(
	id: string,
	...command: readonly string[]
): Promise<{ stdout: string; journal: Journal }> {
	const state = makeTempDir('r');
	const { code, stdout, stderr } = await cluster.quorum(
		{ XDG_STATE_HOME: state },
		...[...command, '--hosts', cluster.hosts, ...cluster.certificates, '--yes', '--cluster', id, '--unlock'],
	);
	assert.equal(code, 0, `${stdout}\n${stderr}`);
	const [journal] = await allJournals(join(state, 'quorum'));
	assert.ok(journal);
	return { stdout, journal };
}

export const putKey = (key: string) => cluster.etcdctl('--command-timeout=2s', 'put', key, 'written');

/** With the credentials of admin.conf. curl needs much less processor time than kubectl. */
const curl = `[ -s /root/admin.pem ] || {
	awk '/client-(certificate|key)-data/ { print $2 }' /etc/kubernetes/admin.conf | base64 -d >/root/admin.$$
	mv /root/admin.$$ /root/admin.pem
}
curl -fsS -m 5 --cacert /etc/kubernetes/pki/ca.crt --cert /root/admin.pem`;
const path = '6443/api/v1/namespaces/default/configmaps';

/** Through the load balancer. */
export function createConfigMap(name: string): Promise<string> {
	const body = JSON.stringify({ metadata: { name } });
	return cluster.on('cp3', `${curl} -H 'Content-Type: application/json' -d '${body}' https://10.77.0.1:${path}`);
}

/** From the cache of the API server on this node. */
export async function configMaps(node: NodeName): Promise<string[]> {
	const { items } = JSON.parse(await cluster.on(node, `${curl} 'https://${node}:${path}?resourceVersion=0'`));
	return items.map(({ metadata }: { metadata: { name: string } }) => metadata.name);
}

/** Writes until it is stopped, whether its writes are acknowledged or not. */
export class WritingClient {
	readonly prefix = `client-${Date.now()}-`;
	/** When each acknowledgment arrived. */
	readonly times: number[] = [];
	readonly #acknowledged: string[] = [];
	#isStopped = false;
	#failure = '';
	readonly #writing: Promise<void>;

	constructor(write: (name: string) => Promise<unknown>, pauseMs = 0) {
		this.#writing = this.#write(write, pauseMs);
	}

	async hasWritten(count: number): Promise<void> {
		const deadline = Date.now() + 120_000;
		while (this.#acknowledged.length < count) {
			assert.ok(Date.now() < deadline, `Writes fail: ${this.#failure}`);
			await setTimeout(100);
		}
	}

	async stop(): Promise<readonly string[]> {
		this.#isStopped = true;
		await this.#writing;
		return this.#acknowledged;
	}

	async [Symbol.asyncDispose](): Promise<void> {
		await this.stop();
	}

	async #write(write: (name: string) => Promise<unknown>, pauseMs: number): Promise<void> {
		for (let count = 1; !this.#isStopped; count++) {
			const name = `${this.prefix}${count}`;
			await write(name).then(
				() => {
					this.#acknowledged.push(name);
					this.times.push(Date.now());
				},
				// Not acknowledged, as expected during an outage.
				error => (this.#failure = String(error)),
			);
			await setTimeout(pauseMs);
		}
	}
}
