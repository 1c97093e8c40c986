import type { Certificate } from './values.ts';

/** A host that was asked: its state, or why it is not known. */
export type HostReply = HostName & ({ readonly state: HostState } | { readonly failure: HostFailure });

export interface HostName {
	/** The name in reports: the host's own, or the one that the user gave. */
	readonly name: string;
	/** What follows `ssh`; missing for the machine of the diagnosis. */
	readonly destination?: string;
}

/** The name of a host's file in locations: `cp3:/etc/…`, or only the path on the machine of the diagnosis. */
export function hostFileName({ name, destination }: HostName, path: string): string {
	return destination === undefined ? path : `${name}:${path}`;
}

export interface HostFailure {
	readonly message: string;
	/** The host did not respond. After any other failure, it may be running. */
	readonly isUnreachable: boolean;
}

/** The parts of a host that can be unreadable. */
export const hostParts = [
	'disks',
	'memory',
	'kernel-log',
	'clock',
	'addresses',
	'ports',
	'processes',
	'runtime',
	'images',
	'files',
	'certificates',
	'logs',
	'data',
] as const;
export type HostPart = (typeof hostParts)[number];

/** What was read on a machine. All paths are those of the host. It contains no private key and no token. */
export interface HostState {
	readonly hostname: string;
	/** The name of its Node object. */
	readonly nodeName?: string;
	/** `etcd`: a unit without a kubelet. `none`: nothing of Kubernetes or etcd was found. */
	readonly distribution: 'kubeadm' | 'k3s' | 'rke2' | 'etcd' | 'none';
	readonly isRoot: boolean;
	/** Parts that were not read, or not completely. Their values prove nothing. */
	readonly unread: readonly { readonly part: HostPart; readonly reason: string }[];
	/** Milliseconds since 1970, by the clock of the host, like all times below. */
	readonly now: number;
	/** The clock of the host minus that of the machine of the diagnosis. */
	readonly clockOffsetMs: number;
	readonly isClockSynchronized?: boolean;
	readonly bootedAt?: number;
	/** The file systems of the folders that the components write to. */
	readonly disks: readonly FileSystem[];
	readonly memory?: { readonly totalBytes: number; readonly availableBytes: number };
	/** Since the boot, oldest first. `program` has at most 15 characters, as in the kernel. */
	readonly oomKills: readonly { readonly program: string; readonly at: number; readonly isOfCgroup: boolean }[];
	/** Active swap devices and files. */
	readonly swaps: readonly string[];
	readonly cgroupVersion?: 1 | 2;
	/** Of all interfaces, without prefix length. */
	readonly addresses: readonly string[];
	/** Host names in the server URLs of kubeconfigs and of etcd, as the host resolves them; no address if it cannot. */
	readonly names: readonly { readonly name: string; readonly addresses: readonly string[] }[];
	/** Listening TCP sockets. */
	readonly listeners: readonly Listener[];
	/** The container runtime, the kubelet or the service of K3s or RKE2, each static pod, and a unit of etcd. */
	readonly components: readonly HostComponent[];
	readonly runtime?: Runtime;
	/** The kubelet's `staticPodPath`. */
	readonly manifestFolder?: string;
	/** Configuration of the components, including every file that the kubelet reads in the manifest folder. */
	readonly files: readonly HostFile[];
	readonly certificates: readonly HostCertificate[];
	readonly kubeconfigs: readonly HostKubeconfig[];
	readonly etcdData?: EtcdFolder;
}

export interface FileSystem {
	readonly mountPoint: string;
	/** The folders on it that were asked for, such as `/var/lib/etcd`. */
	readonly folders: readonly string[];
	readonly totalBytes: number;
	readonly availableBytes: number;
	/** Missing if the file system has no fixed number. */
	readonly inodes?: { readonly total: number; readonly available: number };
	readonly isReadOnly: boolean;
}

export interface Listener {
	readonly address: string;
	readonly port: number;
	readonly pid?: number;
	readonly program?: string;
}

/** A program that the host is set up to run. */
export interface HostComponent {
	/**
	 * `containerd`, `crio`, `cri-dockerd`, `kubelet`, `k3s`, `rke2`, `etcd`, `kube-apiserver`, `kube-controller-manager`,
	 * `kube-scheduler`, or the name of another static pod. A pod of kubeadm whose manifest is missing or invalid is also
	 * listed, if its credentials and other traces show that it belongs here.
	 */
	readonly component: string;
	readonly supervisor: 'service' | 'static-pod';
	readonly unit?: UnitState;
	/** The files that start this pod, the one with the usual name first. More than one: the others are copies. */
	readonly manifests: readonly string[];
	readonly image?: string;
	/** As its first manifest or its unit sets them, without dashes. Paths are as the program sees them. */
	readonly flags: Readonly<Record<string, string>>;
	/** The files and folders that its flags and its `hostPath` volumes name. */
	readonly paths: readonly NamedPath[];
	/** Missing if it does not run. */
	readonly process?: HostProcess;
	/** Its own health endpoint, asked on the host. Missing if it has none, or the host has no client for it. */
	readonly health?: LocalHealth;
	readonly log?: HostLog;
}

export interface UnitState {
	readonly name: string;
	/** As `systemctl is-active` prints it. */
	readonly active: string;
	/** As `systemctl is-enabled` prints it. */
	readonly enabled?: string;
	/** systemd's `Result`, such as `exit-code`, `oom-kill` or `start-limit-hit`. */
	readonly result?: string;
	readonly exitStatus?: number;
	readonly restarts?: number;
}

export interface NamedPath {
	/** A flag without dashes, `volume NAME`, or `program`. */
	readonly namedBy: string;
	/** Missing if no volume makes it visible in the container. */
	readonly path?: string;
	readonly found: 'file' | 'empty-file' | 'folder' | 'other' | 'nothing' | 'unknown';
	/** For a volume: its `hostPath.type`. */
	readonly type?: string;
}

export interface HostProcess {
	readonly pid: number;
	readonly startedAt: number;
	readonly flags: Readonly<Record<string, string>>;
	/** Stopped by a signal. */
	readonly isStopped: boolean;
}

export interface LocalHealth {
	readonly url: string;
	/** `denied`: it responds, but not to a client without credentials. */
	readonly outcome: 'ok' | 'failing' | 'denied' | 'refused' | 'timeout' | 'error';
	/** The failed checks of the page, or the error of the client. */
	readonly detail: string;
}

export interface HostLog {
	/** A file, or the command that prints it. */
	readonly source: string;
	/** The end of the latest run, as written. */
	readonly lines: readonly string[];
	/** For a pod: the end of the run before. */
	readonly previous: readonly string[];
	readonly writtenAt?: number;
	/** For a pod: the number of its latest run, from 0. */
	readonly attempt?: number;
}

export interface Runtime {
	/** The socket that the kubelet uses. */
	readonly socket: string;
	readonly hasSocket: boolean;
	/** `missing`: the runtime responds, but does not serve the CRI. */
	readonly cri: 'works' | 'missing' | 'no-response' | 'unknown';
	/** What `crictl` or `ctr` printed, unless the CRI works. */
	readonly detail?: string;
	readonly sandboxImage?: string;
	readonly images?: readonly string[];
}

export interface HostFile {
	readonly path: string;
	readonly use:
		'manifest' | 'kubelet-config' | 'kubelet-flags' | 'runtime-config' | 'etcd-config' | 'unit' | 'distribution-config';
	/** With the lines of the file, and only the values of listed fields. */
	readonly text: string;
	readonly modifiedAt: number;
}

export interface HostCertificate {
	/** The file; for an embedded certificate, the kubeconfig. */
	readonly path: string;
	/** Missing if the file contains none. */
	readonly certificate?: Certificate;
	readonly isAuthority: boolean;
	/** Paths of the CA files on this host whose key signed it. */
	readonly signedBy: readonly string[];
	/** Whether its private key is on the host and belongs to it. The host compares them. */
	readonly pair: 'matches' | 'differs' | 'missing' | 'unknown';
	/** SHA-256, to compare hosts. */
	readonly fingerprint?: string;
	readonly modifiedAt?: number;
}

export interface HostKubeconfig {
	readonly path: string;
	/** Missing if the file is empty or invalid. */
	readonly server?: string;
	/** The `path` of its client certificate in `certificates`. */
	readonly clientCertificate?: string;
	/** Paths of the CA files on this host that it trusts. */
	readonly trusts: readonly string[];
	/** What its server replies to a client on this host without credentials. */
	readonly health?: LocalHealth;
}

export interface EtcdFolder {
	readonly path: string;
	readonly exists: boolean;
	readonly databaseBytes?: number;
	readonly walFiles: number;
	/** When the folder `member` was created, if the file system knows it. */
	readonly createdAt?: number;
}
