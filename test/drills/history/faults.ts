/** What takes members down before Quorum runs. No member starts with other data or settings here, except where it says so. */
import type { Host } from '../drill.ts';
import { clientUrlOf } from '../etcd/shape.ts';
import { onEach, succeeds, waitFor, type HistoryLab } from './lab.ts';
import { newDisk, restoreMember, saveDisks, saveSnapshot, useHttps, type Restore } from './past.ts';
import { readSetting } from './settings.ts';

/** Stops the members, breaks each, and waits until its start has failed. */
async function failStart(lab: HistoryLab, hosts: readonly Host[], harm: (host: Host) => Promise<unknown>) {
	await lab.stop(hosts);
	await onEach(hosts, harm);
	await lab.start(hosts);
	const hasFailed = (host: Host) => succeeds(host, 'systemctl show -p SubState etcd | grep -E "auto-restart|failed"');
	await onEach(hosts, host => waitFor(`etcd to fail on ${host.name}`, () => hasFailed(host), 15));
}

export function misspellPeerUrl(lab: HistoryLab, hosts: readonly Host[]): Promise<void> {
	return failStart(lab, hosts, async host => {
		const url = readSetting(await lab.readSettings(host), 'listen-peer-urls');
		await lab.set(host, { 'listen-peer-urls': url.replace('http', 'htp') });
	});
}

export function misspellDataDir(lab: HistoryLab, hosts: readonly Host[]): Promise<void> {
	return failStart(lab, hosts, host => lab.set(host, { 'data-dir': lab.dataDirOf(host).replace('etcd', 'ectd') }));
}

export function giveDataToRoot(lab: HistoryLab, hosts: readonly Host[]): Promise<void> {
	return failStart(lab, hosts, host => host.run(`chown -R root: ${lab.dataDirOf(host)}`));
}

/** As after a reboot, for members whose data was moved. */
export function unmountDisk(lab: HistoryLab, hosts: readonly Host[]): Promise<void> {
	return failStart(lab, hosts, host => host.run(`umount ${newDisk}`));
}

export function useHttpsWithoutCertificate(lab: HistoryLab, hosts: readonly Host[]): Promise<void> {
	return failStart(lab, hosts, host => useHttps(lab, host));
}

/** Quorum has no fix for this one. */
export function removeProgram(lab: HistoryLab, hosts: readonly Host[]): Promise<void> {
	return failStart(lab, hosts, host => host.run('rm /usr/local/bin/etcd'));
}

/** The member starts again, and is taken away from its clients on purpose. */
export async function listenOnLoopback(lab: HistoryLab, host: Host): Promise<void> {
	await lab.set(host, { 'listen-client-urls': clientUrlOf(lab.shape, '127.0.0.1') });
	await lab.stop([host]);
	await lab.start([host]);
	await lab.awaitReady([host]);
}

/** `stopping` includes `hosts`. They all stay stopped. */
export async function stopAndSetBack(lab: HistoryLab, hosts: readonly Host[], stopping: readonly Host[]) {
	const setBack = await saveDisks(lab, hosts);
	await lab.stop(stopping);
	await setBack();
}

/** `stopping` includes `hosts`. They all stay stopped. */
export async function stopAndRestore(
	lab: HistoryLab,
	hosts: readonly Host[],
	stopping: readonly Host[],
	how: Omit<Restore, 'snapshot'>,
): Promise<void> {
	const snapshot = await saveSnapshot(lab);
	await lab.stop(stopping);
	await onEach(hosts, host => restoreMember(lab, host, { ...how, snapshot }));
}
