import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { quorum } from './command-line.ts';
import { moveDataAside } from './diverged-clusters.ts';
import type { Cluster } from './etcd-cluster.ts';
import { clusterIdOf, planIds, readPlan } from './operations.ts';
import type { Printed } from './run-in-process.ts';
import { makeTempDir, removeTempDir } from './temp-dir.ts';

type RunQuorum = (args: readonly string[], env: NodeJS.ProcessEnv) => Promise<Printed>;

/** Much cheaper than a process for each command, but only one command can run at a time. */
export const inThisProcess: RunQuorum = async (args, env) => {
	const { runInProcess } = await import('./run-in-process.ts');
	const previous = process.env;
	process.env = { ...previous, ...env };
	try {
		return await runInProcess(args, process.cwd());
	} finally {
		process.env = previous;
	}
};

/** An administrator who approves every plan, does each manual step, and reads nothing. */
export class Administrator {
	readonly folder = makeTempDir('state');
	readonly cluster: Cluster;
	readonly #access: string[];
	readonly #quorum: RunQuorum;

	constructor(cluster: Cluster, clusterId: string, run: RunQuorum) {
		this.#quorum = run;
		this.cluster = cluster;
		this.#access = ['--endpoints', cluster.endpoints.join(), '--unlock', '--yes', '--cluster', clusterId];
	}

	static async of(cluster: Cluster, run: RunQuorum = quorum): Promise<Administrator> {
		return new Administrator(cluster, await clusterIdOf(cluster), run);
	}

	start([command = '', ...rest]: readonly string[]): Promise<Printed> {
		const verbs = ['compact', 'defrag'].includes(command) ? [] : rest.splice(0, 1);
		return this.#quorum([command, ...verbs, ...this.#access, '--timeout', '2s', ...rest], {
			XDG_STATE_HOME: this.folder,
		});
	}

	async run(words: readonly string[]): Promise<Printed> {
		const first = await this.start(words);
		let last = first;
		while (last.stderr.includes('This is a manual step')) {
			await this.#doByHand(last.stderr);
			last = await this.start(['plan', 'resume', planIds(this.folder).at(-1), '--by-hand-done']);
		}
		return { ...last, stdout: first.stdout };
	}

	async #doByHand(printed: string): Promise<void> {
		const { plan } = readPlan(this.folder, planIds(this.folder).at(-1));
		const member = this.cluster.members.find(({ name }) => plan.title.endsWith(` ${name}`));
		await member.kill();
		if (existsSync(join(member.dataDir, 'member'))) moveDataAside(member);
		const initial = /--initial-cluster=\S+/.exec(printed)?.[0];
		if (initial) member.launch([initial, '--initial-cluster-state=existing']);
	}

	async keysIn(file: string): Promise<string> {
		return (await this.#quorum(['inspect', file, 'keys'], {})).stdout;
	}

	/** Each loss that a plan has named before its approval. */
	losses(): string {
		const ids = existsSync(join(this.folder, 'quorum', 'plans')) ? planIds(this.folder) : [];
		return ids.flatMap(id => readPlan(this.folder, id).plan.losses).join('\n');
	}

	async close(): Promise<void> {
		await this.cluster.close();
		removeTempDir(this.folder);
	}
}

export function printedCommands({ stderr }: Printed): string[][] {
	return [...stderr.matchAll(/^ +quorum (.+)$/gm)].map(([, line]) => line.split(' '));
}
