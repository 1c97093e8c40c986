import { join } from 'node:path';
import { ensureEtcd } from '../../scripts/setup/etcd.mjs';
import { run } from '../../scripts/setup/exec.mjs';
import { diagnose, quorum, type JsonReport, type Ran } from './command-line.ts';

const script = join(import.meta.dirname, '..', 'cluster', 'lab', 'cluster.sh');
const dir = '/run/quorum-cluster';

type Diagnosed = Ran & { readonly report: JsonReport };

export type NodeName = 'cp1' | 'cp2' | 'cp3';

/** The kubeadm cluster of `test/cluster/lab`; one at a time per machine. Paths are those of its administrator. */
export const cluster = {
	kubeconfig: join(dir, 'admin.conf'),
	/** A copy of `/etc/kubernetes` of each node, made by `start` or `diagnoseAll`. */
	manifests: join(dir, 'nodes'),
	hosts: join(dir, 'hosts.json'),
	endpoints: ['--endpoints', [1, 2, 3].map(n => `https://10.77.0.1${n}:2379`).join(',')],
	certificates: [
		...['--cacert', join(dir, 'pki', 'ca.crt')],
		...['--cert', join(dir, 'pki', 'client.crt')],
		...['--key', join(dir, 'pki', 'client.key')],
	],

	/** Creates the cluster that all test files share; deletes an earlier one. Each test leaves it healthy. */
	start(quotaBytes?: number): Promise<unknown> {
		started ??= run(script, ['down']).then(() =>
			run(script, ['up'], { env: { ...process.env, NODE: process.execPath, QUOTA_BYTES: String(quotaBytes ?? '') } }),
		);
		return started;
	},
	stop() {
		started = undefined;
		return run(script, ['down']);
	},
	halt: (node: NodeName) => run(script, ['halt', node]),
	boot: (node: NodeName) => run(script, ['boot', node]),

	/** The data directory of a node, which is also there while the node is off. */
	dataDir: (node: NodeName) => join(dir, node, 'etcd'),

	/** Runs shell commands on a node and returns their output. */
	on: (node: NodeName, commands: string) => run(script, ['on', node, 'bash', '-ec', commands]),

	etcdctl: async (...args: readonly string[]) =>
		run(script, ['net', (await ensureEtcd('3.6')).etcdctl, ...cluster.endpoints, ...cluster.certificates, ...args]),

	/** The ID of the cluster as Quorum prints it. */
	async id(): Promise<string> {
		const list = await cluster.etcdctl('member', 'list', '--write-out=json');
		return BigInt(/"cluster_id":(\d+)/.exec(list)?.[1] ?? 0).toString(16);
	},

	/** Raises the alarm as a full member does, without a restart for a smaller quota. */
	async raiseNospace(): Promise<void> {
		const memberID = /"member_id":(\d+)/.exec(await cluster.etcdctl('member', 'list', '--write-out=json'))?.[1];
		const request = ['--data', JSON.stringify({ action: 'ACTIVATE', alarm: 'NOSPACE', memberID })];
		const url = 'https://10.77.0.11:2379/v3/maintenance/alarm';
		await run(script, ['net', 'curl', '--fail', '--noproxy', '*', ...cluster.certificates, ...request, url]);
	},

	/** The launcher for the machine that reaches only the API servers. */
	laptop: [script, 'laptop'],
	onLaptop: (command: string, env: NodeJS.ProcessEnv) => run(script, ['laptop', 'sh', '-ec', command], { env }),

	/** Runs an operation on etcd from a machine that reaches only the API servers, through their load balancer. */
	async operate(env: NodeJS.ProcessEnv, ...args: readonly string[]): Promise<Ran> {
		const through = ['--kubeconfig', cluster.kubeconfig, ...cluster.certificates];
		const approval = ['--unlock', '--yes', '--cluster', await cluster.id()];
		return quorum([...args, ...through, ...approval], env, cluster.laptop);
	},

	/** Runs the built command line in the network of the cluster. */
	quorum: (env: NodeJS.ProcessEnv, ...args: readonly string[]): Promise<Ran> => quorum(args, env, inNetwork),
	diagnose: (...args: readonly string[]): Promise<Diagnosed> => diagnose(args, inNetwork),

	/** The text report with all routes and the current configuration of the nodes. */
	async diagnoseAll(...args: readonly string[]): Promise<Ran> {
		await run(script, ['files']);
		const sources = ['--kubeconfig', cluster.kubeconfig, '--route', 'direct', '--manifests', cluster.manifests];
		return cluster.quorum({}, 'diagnose', ...sources, ...cluster.certificates, ...args);
	},

	/** Waits until every member responds to a linearizable read. */
	async healthy(): Promise<void> {
		for (let attempt = 1; ; attempt++) {
			try {
				await cluster.etcdctl('endpoint', 'health');
				return;
			} catch (error) {
				if (attempt === 12) throw error;
			}
		}
	},
};

let started: Promise<unknown> | undefined;

const inNetwork = [script, 'net'];
