import type { MemberDisk } from '../../model/disk-facts.ts';
import type { RankedDisk } from '../../storage/analysis/disk-comparison.ts';
import type { LoggedDisk } from '../../storage/analysis/start-obstacles.ts';
import type { Certificate, Member } from '../../model/facts.ts';
import type { HostState } from '../../model/host.ts';
import { isRancherSettingOn } from '../../model/rancher.ts';
import type { SshHost } from '../../net/ssh/ssh-host.ts';
import { forFrontEnd } from '../../base/front-end.ts';
import { t } from '../../base/localize.ts';
import type { HostData } from '../../host/data-directory.ts';
import type { EtcdHints } from '../../host/find-etcd.ts';
import type { HostLook } from '../../host/look.ts';

/** Location of a member's files: a host, a local folder, or none for a member that is only known as lost. */
export type RecoveryHost = {
	readonly name: string;
	/** The member's name, if it differs from the manifest. */
	readonly memberName?: string;
	/** The user has given up its data. It is still used if it can be read. */
	readonly isLost?: boolean;
	/** The user has named its data as the source of a recovery. */
	readonly isSource?: boolean;
} & (({ readonly ssh: SshHost } & EtcdHints) | { readonly folder: string } | { readonly isLost: true });

/** Facts about one host, or the reason why there are none. */
export type Assessment = { readonly host: RecoveryHost } & (
	| {
			readonly unreachable: string;
			/** The host is there, but the login or a command failed. */
			readonly responds?: boolean;
			/** Its SSH port refused the connection, so the host or a firewall in front of it is there. */
			readonly refuses?: boolean;
			/** What its member answered this machine. */
			readonly answers?: readonly MemberAnswer[];
	  }
	| {
			readonly look?: HostLook;
			/** Whether the running etcd has a leader; undefined if none runs or it could not be queried. `learner`: a connected learner names one. */
			readonly hasLeader?: boolean | 'learner' | undefined;
			/** What the members in its member list answered, if they were not asked on their own hosts. */
			readonly answers?: readonly MemberAnswer[];
			/** The member list of the snapshot to restore, if no host has one. */
			readonly snapshotMembers?: readonly Member[];
			readonly data?: Omit<HostData, 'certificates'>;
			readonly certificates: readonly HostCertificate[];
			/** `dataStateOf` says what it means if there is none. */
			readonly disk?: MemberDisk | undefined;
			/** Count and first keys of writes to a new cluster that the member started without its data. */
			readonly writes?: KeyList;
			/** Its keys that the source of the recovery lacks, or has with another value, if their data is in conflict. */
			readonly ownKeys?: KeyList;
			/** The peer URLs of members whose host was not read, if they accept connections. */
			readonly openPeers?: readonly string[];
			/** Why its files could not be read. */
			readonly unread?: string | undefined;
			/** Of a server of K3s or RKE2. */
			readonly tokens?: readonly ServerToken[];
			readonly sqliteCopy?: SqliteCopy;
	  }
);

/** The `state.db` of a server on this machine, or why it could not be copied. */
export type SqliteCopy = { readonly path: string } | { readonly problem: string };

/** The number of keys, and the first ones. */
export interface KeyList {
	readonly count: number;
	readonly kept: readonly string[];
}

/** A token on a server. Its hash is in no output, because it could reveal a short password. */
export interface ServerToken {
	/** The file that has it. */
	readonly place: string;
	hasHash(hash: string): boolean;
}

/** The answer of a running voter. */
export interface MemberAnswer {
	readonly name: string;
	readonly url: string;
	/** Where it was asked. */
	readonly from: string;
	readonly hasLeader: boolean;
}

/** The rank of a member's files among all hosts. */
export interface HostRank {
	readonly host: string;
	readonly rank: RankedDisk;
}

/** The certificates in a file that a flag refers to, or why there are none. */
export type HostCertificate = { readonly path: string } & (
	{ readonly certificate: Certificate } | { readonly problem: string }
);

export type Assessed = Extract<Assessment, { readonly certificates: unknown }>;

export function isAssessed(assessment: Assessment): assessment is Assessed {
	return 'certificates' in assessment;
}

export function answersOf(assessments: readonly Assessment[]): MemberAnswer[] {
	return assessments.flatMap(({ answers = [] }) => answers);
}

/** The files of a host for a comparison. A learner, or an etcd that could not be asked, may follow a leader. */
export function copyOf({ look, hasLeader }: Assessed, disk: MemberDisk): LoggedDisk {
	const isKnown = typeof hasLeader === 'boolean' || (look !== undefined && !look.process);
	return { ...disk, loggedFault: look?.loggedFault, hasLeader: isKnown ? hasLeader === true : undefined };
}

/** The IDs of the members for which a database has a CORRUPT alarm. */
export function corruptAlarmsOf(assessments: readonly Assessment[]): string[] {
	const alarms = assessments.filter(isAssessed).flatMap(({ disk }) => disk?.database?.alarms ?? []);
	return [...new Set(alarms.filter(({ alarm }) => alarm === 'CORRUPT').map(({ memberId }) => memberId))];
}

/** Whether clients may be able to write: a voter has a leader, or an etcd runs that could not be asked. */
export function mayHaveLeader(assessments: readonly Assessment[]): boolean {
	const assessed = assessments.filter(isAssessed);
	return (
		[...assessed, ...answersOf(assessments)].some(({ hasLeader }) => hasLeader === true) ||
		assessed.some(({ look, hasLeader }) => look?.process && hasLeader === undefined)
	);
}

export type DataState =
	| { readonly kind: 'read'; readonly disk: MemberDisk }
	| { readonly kind: 'none'; readonly dataDir: string }
	| { readonly kind: 'unknown'; readonly reason: string };

/** A host has no data only if root listed the directory that etcd is set up with, and found no file. */
export function dataStateOf(assessment: Assessment): DataState {
	if (!isAssessed(assessment)) {
		return { kind: 'unknown', reason: assessment.unreachable };
	}
	const { look, data, disk, unread } = assessment;
	if (look?.supervisor === 'none' && !disk && look.state && hasNoMember(look.state)) {
		return { kind: 'none', dataDir: dataDirOf(look) };
	}
	if (unread !== undefined) {
		return { kind: 'unknown', reason: unread };
	}
	if (disk) {
		return { kind: 'read', disk };
	}
	if (!look || data?.files.length !== 0) {
		return { kind: 'unknown', reason: t('Its files were not read.') };
	}
	const dataDir = dataDirOf(look);
	if (look.isDataDirAssumed) {
		const reason = forFrontEnd({
			commandLine: t(
				'{0} has no etcd data, but etcd may use another directory. Set "data_dir" in the hosts file.',
				dataDir,
			),
			editor: t(
				'{0} has no etcd data, but etcd may use another directory. Name it with "data_dir" in a hosts file.',
				dataDir,
			),
		});
		return { kind: 'unknown', reason };
	}
	return { kind: 'none', dataDir };
}

/** An agent of K3s or RKE2, or a server whose settings or files show another datastore. */
export function hasNoMember({ rancher, datastore, etcdData }: HostState): boolean {
	const isOther = datastore === 'sqlite' || isRancherSettingOn(rancher, 'disable-etcd');
	return !etcdData && (rancher?.role === 'agent' || isOther);
}

/** The data directory on the host. Without one, the host is `unclear`, and no plan changes it. */
export function dataDirOf({ dataDir }: Pick<HostLook, 'dataDir'>): string {
	return dataDir ?? '?';
}
