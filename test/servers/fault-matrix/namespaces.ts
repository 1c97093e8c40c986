import { chmodSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../../../scripts/setup/exec.mjs';
import { Cluster, Member, type EtcdVersion } from '../../support/etcd-cluster.ts';
import { etcdBinaries } from '../../support/etcd-binaries.ts';
import { reserveBlock } from '../../support/ports.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';

/** Unique names and addresses for each cluster, so that parallel test runs do not conflict. */
let block: number | undefined;
let clusters = 0;
let prefix = '';
let subnet = '';
const addressOf = (index: number) => `${subnet}.${index + 10}`;
const namespaceOf = (index: number) => `${prefix}n${index}`;
const ip = (...args: string[]) => run('ip', args);

/** Starts three members in separate network namespaces, so that a test can interrupt single connections. Requires root. */
export async function startInNamespaces(version: EtcdVersion): Promise<Cluster> {
	const dir = makeTempDir('namespaces');
	clusters += 1;
	prefix = `q${process.pid.toString(36)}${clusters}`;
	block ??= await reserveBlock();
	subnet = `10.${100 + block}.${clusters}`;
	const [bridge, namespaces] = [prefix, [0, 1, 2].map(namespaceOf)];
	const removeNetwork = () => {
		void Promise.allSettled([...namespaces.map(name => ip('netns', 'del', name)), ip('link', 'del', bridge)]);
	};
	const removeDir = (path: string) => {
		removeNetwork();
		removeTempDir(path);
	};
	const none = () => Promise.reject(new Error('This cluster does not support more members.'));
	const members: Member[] = [];
	const cluster = new Cluster({ dir, members, pki: undefined, tls: undefined, makeMember: none, removeDir });
	try {
		await ip('link', 'add', prefix, 'type', 'bridge');
		await ip('addr', 'add', `${subnet}.1/24`, 'dev', prefix);
		await ip('link', 'set', prefix, 'up');
		for (const index of [0, 1, 2]) members.push(await memberIn(index, version, dir));
		const initial = members.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join(',');
		for (const member of members) member.launch([`--initial-cluster=${initial}`, '--initial-cluster-state=new']);
		await Promise.all(members.map(member => member.ready()));
		return cluster;
	} catch (error) {
		await cluster.close();
		throw error;
	}
}

async function memberIn(index: number, version: EtcdVersion, dir: string): Promise<Member> {
	const [namespace, address, link] = [namespaceOf(index), addressOf(index), `${prefix}v${index}`];
	await ip('netns', 'add', namespace);
	await ip('link', 'add', link, 'type', 'veth', 'peer', 'name', 'eth0', 'netns', namespace);
	await ip('link', 'set', link, 'master', prefix, 'up');
	await ip('-n', namespace, 'addr', 'add', `${address}/24`, 'dev', 'eth0');
	await ip('-n', namespace, 'link', 'set', 'eth0', 'up');
	await ip('-n', namespace, 'link', 'set', 'lo', 'up');
	const binaries = await etcdBinaries(version);
	const etcd = join(dir, `etcd-${index}`);
	writeFileSync(etcd, `#!/bin/sh\nexec ip netns exec ${namespace} ${binaries.etcd} "$@"\n`);
	chmodSync(etcd, 0o755);
	const dataDir = join(dir, `rack-${index}`);
	mkdirSync(dataDir, { mode: 0o700 });
	const [clientUrl, peerUrl] = [`http://${address}:2379`, `http://${address}:2380`];
	const flags = [
		`--name=rack-${index}`,
		`--data-dir=${dataDir}`,
		`--listen-client-urls=${clientUrl}`,
		`--advertise-client-urls=${clientUrl}`,
		`--listen-peer-urls=${peerUrl}`,
		`--initial-advertise-peer-urls=${peerUrl}`,
		...(version === '3.4' ? ['--logger=zap'] : []),
	];
	return new Member({ name: `rack-${index}`, binaries: { ...binaries, etcd }, clientUrl, peerUrl, dataDir, flags });
}

/** Drops all packets from one member to another. */
export async function blackhole(from: number, to: number): Promise<void> {
	await ip('-n', namespaceOf(from), 'route', 'replace', 'blackhole', `${addressOf(to)}/32`);
}

export async function removeBlackholes(): Promise<void> {
	await Promise.all([0, 1, 2].map(index => ip('-n', namespaceOf(index), 'route', 'flush', 'type', 'blackhole')));
}
