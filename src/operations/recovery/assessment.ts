import type { MemberDisk } from '../../model/disk-facts.ts';
import type { RankedDisk } from '../../storage/analysis/disk-comparison.ts';
import type { Certificate } from '../../model/facts.ts';
import type { SshHost } from '../../net/ssh/ssh-host.ts';
import type { HostData, HostLook } from './look.ts';

/** Location of a member's files: a host, or a local folder. */
export type RecoveryHost = {
	readonly name: string;
	/** The member's name, if it differs from the manifest. */
	readonly memberName?: string;
} & (
	| {
			readonly ssh: SshHost;
			/** Location to which its manifest was moved earlier. */
			readonly manifestBackup?: string;
	  }
	| { readonly folder: string }
);

/** Facts about one host, or the reason why there are none. */
export type Assessment = { readonly host: RecoveryHost } & (
	| { readonly unreachable: string }
	| {
			readonly look?: HostLook;
			/** Whether the running etcd has a leader; undefined if none runs or it could not be queried. `learner`: a connected learner names one. */
			readonly hasLeader?: boolean | 'learner';
			readonly data?: Omit<HostData, 'certificates'>;
			readonly certificates: readonly HostCertificate[];
			/** Undefined if the host has no etcd files. */
			readonly disk?: MemberDisk;
			/** Count and first keys of writes to a new cluster that the member started without its data. */
			readonly writes?: { readonly count: number; readonly kept: readonly string[] };
			/** Why its files could not be read. */
			readonly unread?: string;
	  }
);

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

/** The data directory on the host; kubeadm's default if no flag sets it. */
export function dataDirOf({ flags }: Pick<HostLook, 'flags'>): string {
	return (flags['data-dir'] ?? '/var/lib/etcd').replace(/(?<!\/)\/+$/, '');
}
