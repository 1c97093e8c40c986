import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import type { Host } from '../drill.ts';
import { enablePasswords, installCluster, launchClient, passwords, type Cluster } from '../etcd/cluster.ts';
import { clientUrlOf, dataDir, settingsPaths, type Shape } from '../etcd/shape.ts';
import { Machines } from '../machines.ts';
import { writeScript } from '../targets/service.ts';
import { withSettings, type Settings } from './settings.ts';

export function onEach<T>(hosts: readonly Host[], work: (host: Host) => Promise<T>): Promise<T[]> {
	return Promise.all(hosts.map(work));
}

export async function waitFor(what: string, isDone: () => boolean | Promise<boolean>, seconds = 40): Promise<void> {
	for (const end = Date.now() + seconds * 1000; !(await isDone()); await setTimeout(200)) {
		if (Date.now() > end) throw new Error(`Waited ${seconds} s for ${what}.`);
	}
}

export async function succeeds(host: Host, script: string): Promise<boolean> {
	return (await host.run(`if { ${script}; } >/dev/null 2>&1; then echo yes; fi`)) !== '';
}

/** The lab of etcd with a writer, and what its administrator knows of its past. */
export class HistoryLab {
	readonly cluster: Cluster;
	readonly shape: Shape;
	readonly hosts: readonly Host[];
	readonly settingsPath: string;
	/** `XDG_STATE_HOME` of Quorum on the workstation. */
	readonly stateHome: string;
	/** Members that the administrator has stopped, and does not start again. */
	readonly stopped = new Set<Host>();
	/** Members whose settings have `force-new-cluster`. */
	readonly forced = new Set<Host>();
	/** Members whose client URLs have `https` in a cluster without TLS. */
	readonly secured = new Set<Host>();
	/** Acknowledged keys that the cluster has gone on without. */
	readonly writtenOff = new Set<string>();
	readonly #dataDirs = new Map<Host, string>();
	readonly #acknowledged: string;

	static async start(shape: Shape): Promise<HistoryLab> {
		const machines = new Machines();
		try {
			const lab = new HistoryLab(await installCluster(machines, shape));
			await lab.start(lab.hosts);
			await lab.awaitReady();
			if (shape.hasPasswords) await enablePasswords(lab.cluster);
			// etcd3 signs in with the host as the server name of TLS, and Node.js refuses an address there.
			const hosts = lab.hosts.map(({ name }) => clientUrlOf(shape, `${name}.lab.test`));
			launchClient(lab.cluster, join(import.meta.dirname, 'writer.ts'), { hosts, file: lab.#acknowledged });
			await lab.awaitWrites();
			return lab;
		} catch (error) {
			await machines.close();
			throw error;
		}
	}

	constructor(cluster: Cluster) {
		this.cluster = cluster;
		this.shape = cluster.shape;
		this.hosts = cluster.hosts;
		this.settingsPath = settingsPaths[cluster.shape.style];
		this.stateHome = join(cluster.machines.dir, 'state');
		this.#acknowledged = join(cluster.machines.dir, 'acknowledged');
		writeFileSync(this.#acknowledged, '');
	}

	get running(): Host[] {
		return this.hosts.filter(host => !this.stopped.has(host));
	}

	get majority(): number {
		return Math.floor(this.hosts.length / 2) + 1;
	}

	close(): Promise<void> {
		return this.cluster.machines.close();
	}

	listAcknowledged(): string[] {
		return readFileSync(this.#acknowledged, 'utf8').split('\n').slice(0, -1);
	}

	awaitWrites(count = 15): Promise<void> {
		const wanted = this.listAcknowledged().length + count;
		return waitFor('acknowledged writes', () => this.listAcknowledged().length >= wanted);
	}

	/** etcd tells systemd that it is ready when it has joined a quorum. */
	async awaitReady(hosts = this.running): Promise<void> {
		await onEach(hosts, host => waitFor(`etcd on ${host.name}`, () => succeeds(host, 'systemctl is-active etcd')));
	}

	async stop(hosts: readonly Host[]): Promise<void> {
		await onEach(hosts, this.cluster.stop);
	}

	async start(hosts: readonly Host[]): Promise<void> {
		await onEach(hosts, host => host.run('systemctl reset-failed'));
		await onEach(hosts, this.cluster.start);
	}

	dataDirOf(host: Host): string {
		return this.#dataDirs.get(host) ?? dataDir;
	}

	/** What is mounted from this folder counts as a disk of the host. */
	disksOf({ name }: Host): string {
		return join(this.cluster.machines.dir, name, 'disks');
	}

	useDataDir(host: Host, path: string): Promise<void> {
		this.#dataDirs.set(host, path);
		return this.set(host, { 'data-dir': path });
	}

	readSettings(host: Host): Promise<string> {
		return host.run(`cat ${this.settingsPath}`);
	}

	async editSettings(host: Host, edit: (text: string) => string): Promise<void> {
		await host.run(`${writeScript(this.settingsPath, edit(await this.readSettings(host)))}; systemctl daemon-reload`);
	}

	set(host: Host, settings: Settings): Promise<void> {
		return this.editSettings(host, text => withSettings(this.shape.style, text, settings));
	}

	/** Runs on the host, which reaches its member also if clients cannot. */
	async etcdctl(host: Host, args: string): Promise<string> {
		const { ca, client } = this.cluster.authorities.own;
		const isPlain = await answersHttp(host, '127.0.0.1:2379');
		const tls = isPlain ? '' : `--cacert=${ca.cert} --cert=${client.cert} --key=${client.key}`;
		const login = this.shape.hasPasswords ? `--user=root:${passwords.root}` : '';
		const endpoint = `--endpoints=${isPlain ? 'http' : 'https'}://127.0.0.1:2379`;
		return host.run(`etcdctl ${endpoint} --dial-timeout=3s --command-timeout=3s ${tls} ${login} ${args}`);
	}
}

export function answersHttp(host: Host, addressAndPort: string): Promise<boolean> {
	return succeeds(host, `curl --silent --max-time 2 http://${addressAndPort}/version | grep etcdserver`);
}
