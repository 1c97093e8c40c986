import { t } from '../../base/localize.ts';
import { isInside } from '../../host/paths.ts';
import type { SshHost } from '../../net/ssh/ssh-host.ts';
import { dataDirOf, dataStateOf, isAssessed, type Assessed, type Assessment } from './assessment.ts';
import type { MemberPaths } from './data-scripts.ts';
import { manifestFolder, type HostLook } from './look.ts';
import { supervisedOf } from './supervised-of.ts';
import type { Supervised } from './supervised.ts';

/** A host that a plan can change: reachable with ssh, and with a known way to stop and start etcd. */
export interface ActHost extends MemberPaths {
	readonly name: string;
	readonly ssh: SshHost;
	readonly look: HostLook;
	readonly runs: Supervised;
	/** As etcd sees it. */
	readonly etcdDataDir: string;
	readonly manifestFolder: string;
	/** Every file with which the kubelet would start this etcd. */
	readonly liveManifests: readonly string[];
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
	if (look.unclear !== undefined && look.supervisor !== 'none') {
		return t('{0}: {1}', host.name, look.unclear);
	}
	const runs = supervisedOf(host.name, look, planId);
	if (typeof runs === 'string') {
		return runs;
	}
	const member = readMember(look, host.memberName);
	if (!member) {
		return t('{0}: the manifest or unit does not contain the name, peer URL and client URL of the member.', host.name);
	}
	const dataDir = dataDirOf(look);
	const walDir = look.walDir === `${dataDir}/member/wal` ? undefined : look.walDir;
	const obstacle = findDataObstacle(assessment, look, walDir);
	if (obstacle !== undefined) {
		return obstacle;
	}
	return {
		name: host.name,
		ssh: host.ssh,
		look,
		runs,
		dataDir,
		wal: walDir === undefined ? undefined : { dir: walDir, kept: `${walDir}.quorum-${planId}` },
		etcdDataDir: look.flags['data-dir'] ?? dataDir,
		manifestFolder: look.manifestFolder ?? manifestFolder,
		liveManifests: look.liveManifests ?? [],
		kept: `${dataDir}/quorum-${planId}`,
		hasData: hasData(assessment),
		...member,
	};
}

/** `listedName` is the name in the hosts file. */
function readMember(
	{ flags }: HostLook,
	listedName: string | undefined,
): Pick<ActHost, 'memberName' | 'peerUrl' | 'clientUrl'> | undefined {
	const memberName = flags['name'] ?? listedName;
	const [peerUrl] = flags['initial-advertise-peer-urls']?.split(',') ?? [];
	const [clientUrl] = flags['advertise-client-urls']?.split(',') ?? [];
	return memberName === undefined || peerUrl === undefined || clientUrl === undefined
		? undefined
		: { memberName, peerUrl, clientUrl };
}

/** Why a plan cannot copy or move the files of the member. */
function findDataObstacle(assessment: Assessed, look: HostLook, walDir: string | undefined): string | undefined {
	const { host } = assessment;
	if (look.supervisor === 'static-pod' && look.isDataDirAssumed) {
		return t('{0}: the manifest does not show which directory of the host etcd uses.', host.name);
	}
	const data = dataStateOf(assessment);
	// A plan would replace files that it cannot copy, or use a directory that is not mounted.
	if (data.kind === 'unknown' && assessment.data) {
		return t('{0}: {1}', host.name, data.reason);
	}
	if (walDir !== undefined && !isOwnFolder(walDir, look)) {
		return t(
			'{0}: the WAL directory {1} cannot be moved aside, because it is a volume of the pod or overlaps with the data of the member.',
			host.name,
			walDir,
		);
	}
	return undefined;
}

function isOwnFolder(walDir: string, look: HostLook): boolean {
	const member = `${dataDirOf(look)}/member`;
	return (
		!isInside(member, walDir) && !isInside(walDir, member) && !look.mounts?.some(({ hostPath }) => hostPath === walDir)
	);
}

function hasData({ data }: Assessed): boolean {
	return (data?.files.length ?? 0) > 0;
}
