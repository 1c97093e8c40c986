import { t } from '../../base/localize.ts';
import type { SshHost } from '../../net/ssh/ssh-host.ts';
import { dataDirOf, isAssessed, type Assessed, type Assessment } from './assessment.ts';
import type { HostLook } from './look.ts';
import { staticPod } from './static-pod-scripts.ts';
import type { Supervised } from './supervised.ts';
import { systemdUnit } from './systemd-scripts.ts';

/** A host that a plan can change: reachable with ssh, and with a known way to stop and start etcd. */
export interface ActHost {
	readonly name: string;
	readonly ssh: SshHost;
	readonly look: HostLook;
	readonly runs: Supervised;
	readonly dataDir: string;
	/** Folder for backups and moved files of the plan. */
	readonly kept: string;
	readonly hasData: boolean;
	/** Name in the member list. */
	readonly memberName: string;
	readonly peerUrl: string;
	readonly clientUrl: string;
}

/** Returns a reason if the host cannot be automated. */
export function actHostOf(assessment: Assessment, planId: string): ActHost | string {
	const { host } = assessment;
	if (!isAssessed(assessment)) {
		return t('{0}: {1}', host.name, assessment.unreachable);
	}
	if (!('ssh' in host)) {
		return t('{0}: this is a local folder, so etcd cannot be started there.', host.name);
	}
	const { look } = assessment;
	if (!look) {
		return t('{0}: could not determine how etcd is started.', host.name);
	}
	const runs = supervisedOf(host.name, look, planId);
	if (typeof runs === 'string') {
		return runs;
	}
	const { 'initial-advertise-peer-urls': peers, 'advertise-client-urls': clients, ...flags } = look.flags;
	const name = flags['name'] ?? host.memberName;
	const [peerUrl] = peers?.split(',') ?? [];
	const [clientUrl] = clients?.split(',') ?? [];
	if (name === undefined || peerUrl === undefined || clientUrl === undefined) {
		return t('{0}: the manifest or unit does not contain the name, peer URL and client URL of the member.', host.name);
	}
	const dataDir = dataDirOf(look);
	return {
		name: host.name,
		ssh: host.ssh,
		look,
		runs,
		dataDir,
		kept: `${dataDir}/quorum-${planId}`,
		hasData: hasData(assessment),
		memberName: name,
		peerUrl,
		clientUrl,
	};
}

function supervisedOf(name: string, look: HostLook, planId: string): Supervised | string {
	if (look.flags['wal-dir'] !== undefined) {
		return t('{0}: etcd uses a separate WAL directory (--wal-dir), which recovery plans do not support.', name);
	}
	switch (look.supervisor) {
		case 'static-pod': {
			const { path = '', text = '' } = look.manifest ?? {};
			return staticPod(text.endsWith('\n') ? text : `${text}\n`, path, dataDirOf(look), planId);
		}
		case 'systemd':
			return look.execStart === undefined ||
				look.flags['data-dir'] === undefined ||
				/ --?config-file[ =]/.test(look.execStart)
				? t('{0}: the unit starts etcd with a script or with --config-file, so flags cannot be added.', name)
				: systemdUnit(look.execStart, dataDirOf(look), planId);
		case 'k3s':
		case 'rke2':
			return t('{0}: {1} starts and manages etcd itself.', name, look.supervisor);
		case 'none':
			return t('{0}: no manifest or service that starts etcd was found.', name);
	}
}

function hasData({ data }: Assessed): boolean {
	return (data?.files.length ?? 0) > 0;
}
