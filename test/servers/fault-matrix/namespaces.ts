import { chmodSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../../../scripts/setup/exec.mjs';
import { Cluster, Member, type EtcdVersion } from '../../support/etcd-cluster.ts';
import { etcdBinaries } from '../../support/etcd-binaries.ts';
import { reserveBlock } from '../../support/ports.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';

const ip = (...args: string[]) => run('ip', args);

/** One namespace for each member, joined by a bridge. Members are given by their index. */
export class Network {
	readonly #prefix: string;
	readonly #subnet: string;
	readonly #indexes: readonly number[];
	#undo: (() => Promise<unknown>)[] = [];

	constructor(prefix: string, subnet: string, size: number) {
		this.#prefix = prefix;
		this.#subnet = subnet;
		this.#indexes = Array.from({ length: size }, (_, index) => index);
	}

	/** The address of this machine. */
	get gateway(): string {
		return `${this.#subnet}.1`;
	}

	address(index: number): string {
		return `${this.#subnet}.${index + 10}`;
	}

	namespace(index: number): string {
		return `${this.#prefix}n${index}`;
	}

	#port(index: number): string {
		return `${this.#prefix}v${index}`;
	}

	async create(): Promise<void> {
		await ip('link', 'add', this.#prefix, 'up', 'type', 'bridge');
		await ip('addr', 'add', `${this.gateway}/24`, 'dev', this.#prefix);
		for (const index of this.#indexes) {
			const [namespace, port] = [this.namespace(index), this.#port(index)];
			await ip('netns', 'add', namespace);
			await ip('link', 'add', port, 'type', 'veth', 'peer', 'name', 'eth0', 'netns', namespace);
			await ip('link', 'set', port, 'master', this.#prefix, 'up');
			await ip('-n', namespace, 'addr', 'add', `${this.address(index)}/24`, 'dev', 'eth0');
			await ip('-n', namespace, 'link', 'set', 'eth0', 'up');
			await ip('-n', namespace, 'link', 'set', 'lo', 'up');
		}
	}

	async remove(): Promise<void> {
		const namespaces = this.#indexes.map(index => ip('netns', 'del', this.namespace(index)));
		await Promise.allSettled([...namespaces, ip('link', 'del', this.#prefix)]);
	}

	/** Drops the packets from one member to another: all, or those of the connections that it opens to one port. */
	async drop(from: number, to: number, port?: number): Promise<void> {
		const match = ['to', this.address(to), ...(port ? ['dport', String(port)] : []), 'blackhole'];
		await ip('-n', this.namespace(from), 'rule', 'add', ...match);
		this.#undo.push(() => ip('-n', this.namespace(from), 'rule', 'del', ...match));
	}

	/** Drops all packets between members of different groups. */
	async split(...groups: readonly (readonly number[])[]): Promise<void> {
		for (const group of groups) {
			const others = groups.filter(other => other !== group).flat();
			await Promise.all(group.flatMap(from => others.map(to => this.drop(from, to))));
		}
	}

	/** Drops the large packets from and to a member without an ICMP message, as a tunnel with a smaller MTU does. */
	async dropLargePackets(index: number): Promise<void> {
		// The kernel forwards a batch of segments whatever their size.
		const senders = this.#indexes.map(each => ['-n', this.namespace(each), 'link', 'set', 'eth0']);
		await Promise.all([...senders, ['link', 'set', this.#prefix]].map(args => ip(...args, 'gso_max_segs', '1')));
		await ip('link', 'set', this.#prefix, 'mtu', '1499');
		await ip('link', 'set', this.#port(index), 'mtu', '1300');
		await ip('link', 'set', this.#prefix, 'mtu', '1500');
		this.#undo.push(() => ip('link', 'set', this.#port(index), 'mtu', '1500'));
	}

	/** Makes this machine use small packets, so that only the members send large ones. */
	async useSmallPacketsFromHere(): Promise<void> {
		await ip('route', 'replace', `${this.#subnet}.0/24`, 'dev', this.#prefix, 'mtu', '1200', 'advmss', '1160');
	}

	/** Limits the bandwidth from the other members to one, for example to `2mbit`. */
	async limitRate(index: number, rate: string): Promise<void> {
		const tc = (kind: string, rest: string) => run('tc', [kind, 'add', 'dev', this.#port(index), ...rest.split(' ')]);
		await tc('qdisc', 'root handle 1: htb');
		await tc('class', `parent 1: classid 1:1 htb rate ${rate}`);
		await tc('qdisc', 'parent 1:1 bfifo limit 100kb');
		await tc('filter', `parent 1: protocol ip u32 match ip src ${this.#subnet}.8/29 flowid 1:1`);
		this.#undo.push(() => run('tc', ['qdisc', 'del', 'dev', this.#port(index), 'root']));
	}

	async repair(): Promise<void> {
		await Promise.all(this.#undo.splice(0).map(undo => undo()));
	}
}

export interface NamespaceOptions {
	readonly size?: number;
	/** Further flags of each member. */
	flags?(index: number, network: Network): readonly string[];
	/** Default: port 2380 of the member, without TLS. */
	peerUrl?(index: number, network: Network): string;
	/** False to leave the first start to the test. */
	readonly isStarted?: boolean;
}

/** Unique names and addresses for each cluster, so that parallel test runs do not conflict. */
let block: Promise<number> | undefined;
let clusters = 0;
let latest: Network | undefined;
const networks = new WeakMap<Cluster, Network>();

export function networkOf(cluster: Cluster): Network {
	const network = networks.get(cluster);
	if (!network) {
		throw new Error('This cluster does not run in namespaces.');
	}
	return network;
}

/** Starts members in separate network namespaces, so that a test can interrupt single connections. Requires root. */
export async function startInNamespaces(version: EtcdVersion, options: NamespaceOptions = {}): Promise<Cluster> {
	const { size = 3, isStarted = true } = options;
	const dir = makeTempDir('namespaces');
	const number = ++clusters;
	const subnet = `10.${100 + (await (block ??= reserveBlock()))}.${number}`;
	const network = new Network(`q${process.pid.toString(36)}${number}`, subnet, size);
	latest = network;
	const removeDir = (path: string) => {
		void network.remove();
		removeTempDir(path);
	};
	const none = () => Promise.reject(new Error('This cluster does not support more members.'));
	const members: Member[] = [];
	const cluster = new Cluster({ dir, members, pki: undefined, tls: undefined, makeMember: none, removeDir });
	networks.set(cluster, network);
	try {
		await network.create();
		for (let index = 0; index < size; index++) members.push(await makeMember(index, version, cluster, options));
		if (isStarted) {
			const initial = members.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join(',');
			for (const member of members) member.launch([`--initial-cluster=${initial}`, '--initial-cluster-state=new']);
			await Promise.all(members.map(member => member.ready()));
		}
		return cluster;
	} catch (error) {
		await cluster.close();
		throw error;
	}
}

async function makeMember(
	index: number,
	version: EtcdVersion,
	cluster: Cluster,
	options: NamespaceOptions,
): Promise<Member> {
	const network = networkOf(cluster);
	const address = network.address(index);
	const binaries = await etcdBinaries(version);
	const etcd = join(cluster.dir, `etcd-${index}`);
	writeFileSync(etcd, `#!/bin/sh\nexec ip netns exec ${network.namespace(index)} ${binaries.etcd} "$@"\n`);
	chmodSync(etcd, 0o755);
	const dataDir = join(cluster.dir, `rack-${index}`);
	mkdirSync(dataDir, { mode: 0o700 });
	const clientUrl = `http://${address}:2379`;
	const peerUrl = options.peerUrl?.(index, network) ?? `http://${address}:2380`;
	const flags = [
		`--name=rack-${index}`,
		`--data-dir=${dataDir}`,
		`--listen-client-urls=${clientUrl}`,
		`--advertise-client-urls=${clientUrl}`,
		`--listen-peer-urls=${new URL(peerUrl).protocol}//${address}:2380`,
		`--initial-advertise-peer-urls=${peerUrl}`,
		...(version === '3.4' ? ['--logger=zap'] : []),
		...(options.flags?.(index, network) ?? []),
	];
	return new Member({ name: `rack-${index}`, binaries: { ...binaries, etcd }, clientUrl, peerUrl, dataDir, flags });
}

/** Drops all packets from one member of the latest cluster to another. */
export async function blackhole(from: number, to: number): Promise<void> {
	await latest?.drop(from, to);
}

export async function removeBlackholes(): Promise<void> {
	await latest?.repair();
}
