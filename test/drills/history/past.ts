/** What administrators do to a cluster that works. It works again after each of these, but they leave traces. */
import { ensureEtcd } from '../../../scripts/setup/etcd.mjs';
import type { Host } from '../drill.ts';
import { issueCertificate } from '../etcd/cluster.ts';
import { peerUrlOf, pkiDir } from '../etcd/shape.ts';
import { keyPrefix } from './keys.ts';
import { onEach, waitFor, type HistoryLab } from './lab.ts';
import { settle } from './observe.ts';
import { readSetting, withClientCertificate } from './settings.ts';

export const newDisk = '/var/lib/etcd-ssd';
const restoredDir = '/var/lib/etcd-restored';
const copy = 'cp -a --sparse=always';

/** The mount point is root's, and has no entry in fstab. The old directory stays. */
export async function moveData(lab: HistoryLab, hosts: readonly Host[]): Promise<void> {
	await lab.stop(hosts);
	await onEach(hosts, async host => {
		const disk = `${lab.disksOf(host)}/ssd`;
		await host.run(`mkdir -p ${newDisk} ${disk}; mount --bind ${disk} ${newDisk}
			${copy} ${lab.dataDirOf(host)}/. ${newDisk}`);
		await lab.useDataDir(host, newDisk);
	});
	await lab.start(hosts);
	await settle(lab);
}

/** Returns its path. The cluster has more keys afterward. */
export async function saveSnapshot(lab: HistoryLab): Promise<string> {
	const path = lab.cluster.makeBackupPath();
	await lab.etcdctl(lab.running[0], `snapshot save ${path}`);
	await lab.awaitWrites();
	return path;
}

export interface Restore {
	readonly snapshot: string;
	/** With the token of the lab, the cluster and its first members get their old IDs again. */
	readonly token: string;
	/** Otherwise the data goes into a new directory. */
	readonly isInPlace: boolean;
}

/** For a stopped member. Its old data stays on the host. */
export async function restoreMember(lab: HistoryLab, host: Host, restore: Restore): Promise<void> {
	const { etcdutl } = await ensureEtcd(lab.shape.version);
	const members = lab.hosts.map(each => `${each.name}=${peerUrlOf(lab.shape, each)}`).join();
	const dir = restore.isInPlace ? lab.dataDirOf(host) : restoredDir;
	const draft = lab.cluster.makeBackupPath();
	await host.run(`${etcdutl} snapshot restore ${restore.snapshot} --data-dir=${draft} --name=${host.name} \\
			--initial-cluster=${members} --initial-cluster-token=${restore.token} \\
			--initial-advertise-peer-urls=${peerUrlOf(lab.shape, host)} 2>&1
		${setAside(dir)}
		mkdir -p ${dir}; ${copy} ${draft}/member ${dir}; rm -r ${draft}; chown -R etcd: ${dir}; chmod 700 ${dir}`);
	if (dir !== lab.dataDirOf(host)) await lab.useDataDir(host, dir);
}

function setAside(dir: string): string {
	const aside = `$(mktemp -d ${dir}/member.old-XXX)`;
	return `if [ -d ${dir}/member ]; then mv -T ${dir}/member ${aside}; fi`;
}

export async function restoreCluster(lab: HistoryLab, how: Omit<Restore, 'snapshot'>): Promise<void> {
	const snapshot = await saveSnapshot(lab);
	await lab.stop(lab.hosts);
	await onEach(lab.hosts, host => restoreMember(lab, host, { ...how, snapshot }));
	await lab.start(lab.hosts);
	await settle(lab);
}

/** Copies the disks as a hypervisor does, and lets the cluster go on. Returns what sets the stopped members back. */
export async function saveDisks(lab: HistoryLab, hosts: readonly Host[]): Promise<() => Promise<unknown>> {
	const paths = new Map(hosts.map(host => [host, lab.cluster.makeBackupPath()]));
	const signal = (name: string) => `systemctl kill --kill-who=main --signal=${name} etcd`;
	const member = (host: Host) => `${lab.dataDirOf(host)}/member`;
	await onEach(hosts, host =>
		host.run(`${signal('STOP')}; ${copy} ${member(host)} ${paths.get(host)}; ${signal('CONT')}`),
	);
	await lab.awaitWrites();
	return () =>
		onEach(hosts, async host => {
			await host.run(`rm -r ${member(host)}; mv ${paths.get(host)} ${member(host)}; systemctl reset-failed`);
			await dropLog(host);
		});
}

export async function dropLog(host: Host): Promise<void> {
	await host.run('journalctl --quiet --rotate; rm -f /run/log/journal/*/*@*');
}

/** All members restart, because a leader that remembers the newer log of this member would make it panic. */
export async function setDiskBack(lab: HistoryLab, host: Host): Promise<void> {
	const setBack = await saveDisks(lab, [host]);
	await lab.stop(lab.hosts);
	await setBack();
	await lab.start(lab.hosts);
	await settle(lab);
}

export async function replaceMember(lab: HistoryLab, host: Host): Promise<void> {
	const other = lab.hosts.find(each => each !== host);
	// etcd refuses both changes until its members have been connected for 5 s.
	const change = (args: string) =>
		waitFor(args, () =>
			lab.etcdctl(other, args).then(
				() => true,
				() => false,
			),
		);
	const [id] = new RegExp(`^\\w+(?=, started, ${host.name},)`, 'm').exec(await lab.etcdctl(other, 'member list'));
	await lab.stop([host]);
	await change(`member remove ${id}`);
	await host.run(setAside(lab.dataDirOf(host)));
	await change(`member add ${host.name} --peer-urls=${peerUrlOf(lab.shape, host)}`);
	await lab.set(host, { 'initial-cluster-state': 'existing' });
	await lab.start([host]);
	await settle(lab);
}

/** The member does not restart, so the flag waits for whoever starts it next. */
export async function leaveForceFlag(lab: HistoryLab, host: Host): Promise<void> {
	await lab.set(host, { 'force-new-cluster': 'true' });
	lab.forced.add(host);
}

export async function useHttps(lab: HistoryLab, host: Host): Promise<void> {
	const text = await lab.readSettings(host);
	const secure = (flag: string) => [flag, readSetting(text, flag).replaceAll('http:', 'https:')];
	await lab.set(host, Object.fromEntries(['listen-client-urls', 'advertise-client-urls'].map(secure)));
	lab.secured.add(host);
}

/** In a cluster without TLS, one member gets it for its clients. */
export async function beginTls(lab: HistoryLab, host: Host): Promise<void> {
	await issueCertificate(lab.cluster, host, 'server');
	await useHttps(lab, host);
	await lab.editSettings(host, text =>
		withClientCertificate(lab.shape.style, text, `${pkiDir}/server.crt`, `${pkiDir}/server.key`),
	);
	await lab.stop([host]);
	await lab.start([host]);
	await settle(lab);
}

const damages = { keys: `s,${keyPrefix}0,${keyPrefix}X,g`, values: 's,paid-0,lost-0,g' };

/** bbolt has no checksums for its data, so the member starts and serves it. */
export async function damageData(lab: HistoryLab, host: Host, part: keyof typeof damages): Promise<void> {
	await lab.stop([host]);
	await host.run(`sed -i '${damages[part]}' ${lab.dataDirOf(host)}/member/snap/db`);
	await lab.start([host]);
	await settle(lab);
}

export async function stopOnPurpose(lab: HistoryLab, host: Host, verb: 'stop' | 'disable --now'): Promise<void> {
	await host.run(`systemctl --quiet ${verb} etcd`);
	lab.stopped.add(host);
	await settle(lab);
}
