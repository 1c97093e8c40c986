import { join } from 'node:path';
import type { Cluster, EtcdVersion, Member } from '../../support/etcd-cluster.ts';
import { Writer } from '../../support/load.ts';
import { makePki, type CertificateOptions, type Pki } from '../../support/pki.ts';
import { networkOf, startInNamespaces, type NamespaceOptions, type Network } from './namespaces.ts';
import { PeerProxies, proxiedPeerUrl, type ProxyFaults } from './peer-proxy.ts';
import { acknowledgeKeys, idOf, initialOf, settle, until } from './scene.ts';

/** A cluster in namespaces whose first leader is rack-0. */
export interface LinkScene {
	readonly cluster: Cluster;
	readonly network: Network;
	/** Adds something that a person does to end the fault. The network is repaired in any case. */
	onRepair(work: () => unknown): void;
	onClose(work: () => unknown): void;
}

export interface LinkFault extends NamespaceOptions {
	happens(scene: LinkScene): Promise<unknown>;
}

export interface HappenedFault {
	readonly cluster: Cluster;
	repair(): Promise<void>;
	close(): Promise<void>;
}

export async function startLinkFault(fault: LinkFault, version: EtcdVersion): Promise<HappenedFault> {
	const cluster = await startInNamespaces(version, fault);
	const network = networkOf(cluster);
	const repairs: (() => unknown)[] = [() => network.repair()];
	const ends: (() => unknown)[] = [];
	const runAll = async (works: (() => unknown)[]) => {
		for (const work of works.splice(0)) await work();
	};
	const close = () => runAll(ends).finally(() => cluster.close());
	try {
		if (fault.isStarted !== false) await prepare(cluster);
		await fault.happens({ cluster, network, onRepair: work => repairs.push(work), onClose: work => ends.push(work) });
	} catch (error) {
		await close();
		throw error;
	}
	return { cluster, repair: () => runAll(repairs), close };
}

async function prepare(cluster: Cluster): Promise<void> {
	await cluster.etcdctl(['move-leader', await idOf(cluster, cluster.member(0))], {
		endpoint: cluster.endpoints.join(),
	});
	await cluster.member(0).ready();
	await acknowledgeKeys(cluster);
}

/** Longer than the elections that a cut causes. */
const afterElections = () => settle(4000);

const split = (size: number, ...groups: readonly number[][]): LinkFault => ({
	size,
	happens: ({ network }) => network.split(...groups).then(afterElections),
});

const cut = (size: number, ...pairs: readonly [number, number][]): LinkFault => ({
	size,
	happens: ({ network }) => Promise.all(pairs.map(([a, b]) => network.split([a], [b]))).then(afterElections),
});

/** Writes through rack-0 until the repair. Writes may fail because of the fault. */
function keepWriting({ cluster, onRepair, onClose }: LinkScene, valueBytes: number, everyMs: number): void {
	const writer = new Writer(cluster.member(0).clientUrl);
	const timer = setInterval(() => writer.put('load', Buffer.alloc(valueBytes), 2000).catch(String), everyMs);
	const stop = () => clearInterval(timer);
	onRepair(stop);
	onClose(() => [stop(), writer.close()]);
}

const largePacketsLost = (isOnlyBetweenMembers: boolean): LinkFault => ({
	async happens(scene) {
		if (isOnlyBetweenMembers) await scene.network.useSmallPacketsFromHere();
		keepWriting(scene, 100, 200);
		await scene.network.dropLargePackets(2);
		keepWriting(scene, 4000, 500);
		await settle(8000);
	},
});

async function startBehindProxies({ cluster, network, onRepair, onClose }: LinkScene, flags: readonly string[] = []) {
	const proxies = new PeerProxies(network, cluster.members.length);
	onClose(() => proxies.close());
	onRepair(() => proxies.configure(() => ({})));
	cluster.members.forEach(member => member.launch([initialOf(cluster.members), ...flags]));
	await Promise.all(cluster.members.map(member => member.ready()));
	await prepare(cluster);
	return proxies;
}

const proxied = (faults: (index: number, leaderId: string) => ProxyFaults): LinkFault => ({
	isStarted: false,
	peerUrl: proxiedPeerUrl,
	async happens(scene) {
		const proxies = await startBehindProxies(scene);
		const leaderId = await idOf(scene.cluster, scene.cluster.member(0));
		proxies.configure(index => faults(index, leaderId));
		keepWriting(scene, 100, 200);
		await settle(6000);
	},
});

const shortLog = ['--snapshot-count=20', '--snapshot-catchup-entries=10'];

/** Starts rack-2 after it has missed more entries than the leader keeps. */
async function missEntries(cluster: Cluster, beforeStart: () => unknown): Promise<void> {
	await cluster.member(2).stop();
	await cluster.fill({ bytes: 8 << 20 });
	await beforeStart();
	cluster.member(2).launch();
	await until('the leader sends a snapshot', async () => cluster.member(0).log().includes('sending database snapshot'));
}

type FlagsFor = (member: Member, scene: LinkScene) => Promise<string[]>;

/** Starts the members for the first time. The repair restarts all with the `right` flags and their data. */
const firstStart = (wrong: FlagsFor, right?: FlagsFor): LinkFault => ({
	isStarted: false,
	async happens(scene) {
		const { members } = scene.cluster;
		const launch = async (flagsFor: FlagsFor) => {
			for (const member of members) member.launch([initialOf(members), ...(await flagsFor(member, scene))]);
		};
		await launch(wrong);
		if (right) scene.onRepair(() => Promise.all(members.map(member => member.kill())).then(() => launch(right)));
		await settle(2000);
	},
});

async function peerTls({ cluster, network }: LinkScene, member: Member, pki: Pki, options: CertificateOptions = {}) {
	const ipAddresses = [network.address(cluster.members.indexOf(member))];
	const usages = ['clientAuth', 'serverAuth'] as const;
	const { cert, key } = await pki.issue(member.name, { ipAddresses, usages, ...options });
	const files = [`--peer-cert-file=${cert}`, `--peer-key-file=${key}`, `--peer-trusted-ca-file=${pki.ca.cert}`];
	return [...files, '--peer-client-cert-auth'];
}

const securePeerUrl = (index: number, network: Network) => `https://${network.address(index)}:2380`;
const sharedPkis = new WeakMap<Cluster, Pki>();

async function sharedPki({ cluster }: LinkScene): Promise<Pki> {
	const pki = sharedPkis.get(cluster) ?? (await makePki(join(cluster.dir, 'pki')));
	sharedPkis.set(cluster, pki);
	return pki;
}

const soundPeerTls: FlagsFor = async (member, scene) => peerTls(scene, member, await sharedPki(scene));

export const linkFaults = {
	sound: { size: 5, happens: () => settle(2000) },
	'split-2-2-1': split(5, [0, 1], [2, 3], [4]),
	'split-2-2': split(4, [0, 1], [2, 3]),
	'split-3-2': split(5, [0, 1], [2, 3, 4]),
	'three-alone': split(3, [0], [1], [2]),
	'followers-cut': cut(3, [1, 2]),
	bridge: cut(5, [0, 3], [0, 4], [1, 3], [1, 4]),
	chain: cut(5, [0, 2], [0, 3], [0, 4], [1, 3], [1, 4], [2, 4]),
	'cut-and-dead': {
		async happens({ cluster, network }) {
			await cluster.member(2).kill();
			await network.split([0], [1]).then(afterElections);
		},
	},
	'port-closed-outbound': {
		async happens({ cluster, network }) {
			await Promise.all([network.drop(2, 0, 2380), network.drop(2, 1, 2380)]);
			await cluster.member(2).kill();
			cluster.member(2).launch();
			await afterElections();
		},
	},
	'restart-of-one-behind-firewall': {
		async happens({ cluster, network }) {
			await cluster.member(2).stop();
			await network.split([0, 1], [2]);
			cluster.member(2).launch();
			await afterElections();
		},
	},
	'port-closed-inbound': {
		happens: ({ network }) => Promise.all([network.drop(0, 2, 2380), network.drop(1, 2, 2380)]).then(afterElections),
	},
	'deaf-leader': proxied((_, deafMember) => ({ deafMember })),
	'proxy-buffers': proxied(() => ({ isBuffering: true })),
	'proxy-cuts': proxied(() => ({ cutsAfterMs: 2500 })),
	'mtu-follower': largePacketsLost(true),
	'mtu-of-host': largePacketsLost(false),
	narrow: {
		async happens(scene) {
			await scene.network.limitRate(2, '1mbit');
			keepWriting(scene, 50_000, 100);
			await settle(6000);
		},
	},
	snapshot: {
		flags: () => shortLog,
		happens: ({ cluster, network }) => missEntries(cluster, () => network.limitRate(2, '2mbit')),
	},
	'snapshot-mtu': {
		flags: () => shortLog,
		happens: ({ cluster, network }) => missEntries(cluster, () => network.dropLargePackets(2)),
	},
	'snapshot-fails': {
		isStarted: false,
		peerUrl: proxiedPeerUrl,
		async happens(scene) {
			const proxies = await startBehindProxies(scene, shortLog);
			await missEntries(scene.cluster, () => proxies.configure(() => ({ maxBodyBytes: 1 << 20 })));
		},
	},
	'peers-absent': {
		async happens({ cluster }) {
			await Promise.all(cluster.members.map(member => member.kill()));
			cluster.member(0).launch();
			await settle(2000);
		},
	},
	'tokens-differ': firstStart(async ({ name }) => [`--initial-cluster-token=${name}`]),
	'lists-differ': firstStart(async (member, { cluster: { members } }) => [
		initialOf([member, members[(members.indexOf(member) + 1) % members.length] ?? member]),
	]),
	'peer-ports-on-localhost': firstStart(
		async () => ['--listen-peer-urls=http://localhost:2380'],
		async () => [],
	),
	'schemes-differ': {
		...firstStart(async ({ peerUrl }) => [`--listen-peer-urls=${peerUrl.replace('https:', 'http:')}`], soundPeerTls),
		peerUrl: securePeerUrl,
	},
	'authorities-differ': {
		...firstStart(async (member, scene) => {
			const ca = { commonName: `CA of ${member.name}` };
			return peerTls(scene, member, await makePki(join(scene.cluster.dir, `pki-${member.name}`), { ca }));
		}, soundPeerTls),
		peerUrl: securePeerUrl,
	},
	'server-only-certificates': {
		...firstStart(
			async (member, scene) => peerTls(scene, member, await sharedPki(scene), { usages: ['serverAuth'] }),
			soundPeerTls,
		),
		peerUrl: securePeerUrl,
	},
	'restart-behind-firewall': {
		async happens({ cluster, network }) {
			await Promise.all(cluster.members.map(member => member.kill()));
			await network.split([0], [1], [2]);
			cluster.members.forEach(member => member.launch());
			await settle(2000);
		},
	},
	'three-clusters': {
		isStarted: false,
		async happens({ cluster: { members }, cluster }) {
			// As a package starts it.
			const defaults = ['--name=default', '--initial-advertise-peer-urls=http://localhost:2380'];
			members.forEach(member => member.launch(defaults));
			await Promise.all(members.map(member => member.ready().then(() => member.stop())));
			members.forEach(member => member.launch([initialOf(members)]));
			await Promise.all(members.map(member => member.ready()));
			await acknowledgeKeys(cluster);
			for (const { name, clientUrl } of members)
				await cluster.etcdctl(['put', 'primary', name], { endpoint: clientUrl });
		},
	},
} satisfies Record<string, LinkFault>;
