import * as v from 'valibot';
import { flag, moment, number, text, texts, textsByName, type Infer } from '../../base/schema.ts';
import { isObject } from '../../base/shapes.ts';
import { component, health, savedLine } from './host-component-shape.ts';
import { hostConnection } from './host-connection-shape.ts';
import { rancherShape } from './host-rancher-shape.ts';
import { sqliteShape } from '../disk-facts.ts';
import { nodeSnapshotShape } from './node-snapshots.ts';
import { certificate, member } from '../values.ts';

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

export type FileSystem = Infer<typeof fileSystem>;
const fileSystem = v.object({
	mountPoint: text,
	/** The folders on it that were asked for, such as `/var/lib/etcd`. */
	folders: texts,
	totalBytes: number,
	availableBytes: number,
	/** Missing if the file system has no fixed number. */
	inodes: v.exactOptional(v.object({ total: number, available: number })),
	isReadOnly: flag,
});

export type Runtime = Infer<typeof runtime>;
const runtime = v.object({
	/** The socket that the kubelet uses. */
	socket: text,
	hasSocket: flag,
	/** `missing`: the runtime responds, but does not serve the CRI. */
	cri: v.picklist(['works', 'missing', 'no-response', 'unknown']),
	/** What `crictl` or `ctr` printed, unless the CRI works. */
	detail: v.exactOptional(text),
	sandboxImage: v.exactOptional(text),
	images: v.exactOptional(texts),
});

export type HostFile = Infer<typeof file>;
const file = v.object({
	path: text,
	use: v.picklist([
		'manifest',
		'kubelet-config',
		'kubelet-flags',
		'runtime-config',
		'etcd-config',
		'unit',
		'distribution-config',
	]),
	/** With the lines of the file, and only the values of listed fields. */
	text,
	modifiedAt: moment,
});

export type FileStamp = Infer<typeof stamp>;
const stamp = v.object({
	path: text,
	/** Its content, name, owner or mode. */
	changedAt: moment,
	/** Octal. */
	mode: text,
	/** Of its content, with a salt that is not stored: only the hosts of one run can be compared. */
	digest: v.exactOptional(text),
	/** The same for each public key or encryption key in it, in order; or `unknown`, or the provider `identity` or `kms`. */
	keys: v.exactOptional(texts),
});

export type HostCertificate = Infer<typeof hostCertificate>;
const hostCertificate = v.object({
	/** The file; for an embedded certificate, the kubeconfig. */
	path: text,
	/** Missing if the file contains none. */
	certificate: v.exactOptional(certificate),
	isAuthority: flag,
	/** Paths of the CA files on this host whose key signed it. */
	signedBy: texts,
	/** Whether its private key is on the host and belongs to it. The host compares them. */
	pair: v.picklist(['matches', 'differs', 'missing', 'unknown']),
	/** SHA-256, to compare hosts. */
	fingerprint: v.exactOptional(text),
	/** Of a file with one CA, or with one certificate whose key is in `keyPath`: that certificate in Base64. */
	der: v.exactOptional(text),
	keyPath: v.exactOptional(text),
	modifiedAt: v.exactOptional(moment),
});

export type HostKubeconfig = Infer<typeof kubeconfig>;
const kubeconfig = v.object({
	path: text,
	/** Missing if the file is empty or invalid. */
	server: v.exactOptional(text),
	/** The `path` of its client certificate in `certificates`. */
	clientCertificate: v.exactOptional(text),
	/** Paths of the CA files on this host that it trusts. */
	trusts: texts,
	/** An embedded CA that no file of the host has: its certificate in Base64, and the paths of those that it signed. */
	otherAuthority: v.exactOptional(v.object({ der: text, signed: texts })),
	/** What its server replies to a client on this host without credentials. */
	health: v.exactOptional(health),
	modifiedAt: v.exactOptional(moment),
});

export type EtcdFolder = Infer<typeof etcdFolder>;
const etcdFolder = v.object({
	path: text,
	exists: flag,
	databaseBytes: v.exactOptional(number),
	walFiles: number,
	/** When the folder `member` was created, if the file system knows it. */
	createdAt: v.exactOptional(moment),
	/** When its database or its WAL last changed. */
	writtenAt: v.exactOptional(moment),
	/** The member list in the database, by which a running etcd finds its peers. For K3s and RKE2, see `rancher`. */
	members: v.exactOptional(v.array(member)),
	/** A file system above it that /etc/fstab or the systemd `unit` should mount, and that is not mounted. */
	missingMount: v.exactOptional(v.object({ point: text, unit: v.exactOptional(text) })),
	/** Missing if there is none. */
	nodeSnapshots: v.exactOptional(v.array(nodeSnapshotShape)),
});

export type DeniedPath = Infer<typeof deniedPath>;
const deniedPath = v.object({
	path: text,
	/** As `ls -l` prints it. */
	mode: text,
	owner: text,
	group: text,
	hasAcl: v.exactOptional(flag),
});

/** The files and folders that the user of a service needs, and may not use by their owner and mode. */
export type ServiceAccess = Infer<typeof serviceAccess>;
const serviceAccess = v.object({ component: text, user: text, group: text, denied: v.array(deniedPath) });

export type Listener = Infer<typeof listener>;
const listener = v.object({
	address: text,
	port: number,
	pid: v.exactOptional(number),
	program: v.exactOptional(text),
});

/** An IPv4 route of the main table. `to` is a subnet, or `default`. `refusal` is set if it ends its packets, as `blackhole` does. */
export type Route = Infer<typeof route>;
const route = v.object({
	to: text,
	via: v.exactOptional(text),
	device: v.exactOptional(text),
	refusal: v.exactOptional(text),
});

/** A time in which a log has the same kind of line again and again. */
export type Episode = Infer<typeof episode>;
const episode = v.object({
	/** `planned`: etcd starts, stops or hands over its leadership. */
	kind: v.picklist(['slow-disk', 'election', 'planned', 'no-space', 'io-error', 'unhealthy']),
	/** The service or the device, unless it is about etcd. */
	component: v.exactOptional(text),
	first: moment,
	last: moment,
	count: number,
	longestMs: v.exactOptional(number),
	/** Its last line. */
	origin: v.exactOptional(savedLine),
});

/** What was read on a machine. All paths are those of the host. It contains no private key and no token. */
export type HostState = Infer<typeof state>;
const state = v.object({
	hostname: text,
	/** The name of its Node object. */
	nodeName: v.exactOptional(text),
	/** `etcd`: a unit without a kubelet. `none`: nothing of Kubernetes or etcd was found. */
	distribution: v.picklist(['kubeadm', 'k3s', 'rke2', 'talos', 'openshift', 'etcd', 'none']),
	isRoot: flag,
	/** It has the file that a bootstrap of Cluster API leaves until the next reboot. */
	isOfClusterApi: v.exactOptional(v.literal(true)),
	/** It is made from saved output, and lists only the components whose state that shows. */
	isSaved: v.exactOptional(v.literal(true)),
	/** The live view has left out the programs and files that a repair has outdated. */
	isReduced: v.exactOptional(v.literal(true)),
	/** Parts that were not read, or not completely. Their values prove nothing. */
	unread: v.array(v.object({ part: v.picklist(hostParts), reason: text })),
	/** Milliseconds since 1970, by the clock of the host, like all times below. */
	now: moment,
	/** The clock of the host minus that of the machine of the diagnosis. */
	clockOffsetMs: number,
	isClockSynchronized: v.exactOptional(flag),
	bootedAt: v.exactOptional(moment),
	/** Random for each boot, so it tells hosts with the same name and address apart. */
	bootId: v.exactOptional(text),
	/** The file systems of the folders that the components write to. */
	disks: v.array(fileSystem),
	memory: v.exactOptional(v.object({ totalBytes: number, availableBytes: number })),
	/** `load`: the mean of the last minute. `waitPercent`: the larger of the shares of the last 10 s and 60 s in which a task waited for a CPU. */
	cpu: v.exactOptional(v.object({ cores: number, load: number, waitPercent: v.exactOptional(number) })),
	/** Since the boot, oldest first. `program` has at most 15 characters, as in the kernel. */
	oomKills: v.array(v.object({ program: text, at: moment, isOfCgroup: flag })),
	/** Active swap devices and files. */
	swaps: texts,
	cgroupVersion: v.exactOptional(v.picklist([1, 2])),
	/** Of all interfaces, without prefix length. */
	addresses: texts,
	/** Without those that lead to single addresses, such as a pod. Missing if they were not read, or are too many. */
	routes: v.exactOptional(v.array(route)),
	/** Host names in the server URLs of kubeconfigs and of etcd, as the host resolves them; no address if it cannot. */
	names: v.array(v.object({ name: text, addresses: texts })),
	/** Listening TCP sockets. */
	listeners: v.array(listener),
	/** The container runtime, the kubelet or the service of K3s or RKE2, each static pod, and a unit of etcd. */
	components: v.array(component),
	runtime: v.exactOptional(runtime),
	/** The kubelet's `staticPodPath`. */
	manifestFolder: v.exactOptional(text),
	/** Configuration of the components, including every file that the kubelet reads in the manifest folder. */
	files: v.array(file),
	/** Those of `files`, of the paths that components name, and of some system files. */
	stamps: v.exactOptional(v.array(stamp)),
	/** Some kernel settings, by their path. */
	kernel: v.exactOptional(textsByName),
	/** Only while IP forwarding is off: the files that set it at a boot, the one that wins last. */
	forwardingFiles: v.exactOptional(v.array(v.object({ path: text, value: text }))),
	access: v.exactOptional(v.array(serviceAccess)),
	/** Missing manifests of this node that were moved to the folder above that of the kubelet. */
	parkedManifests: v.exactOptional(texts),
	/** The timers that will put back the unconfirmed change of a plan. Missing if none runs. */
	timers: v.exactOptional(v.array(v.object({ planId: text, firesAt: moment }))),
	/** The rules of iptables that have stopped all packets or those to a port, if no rule before them can accept any. */
	blockingRules: v.exactOptional(texts),
	/** kubeadm's `certificatesDir`, then other paths of the same folder. Missing if all flags have the default. */
	certificateFolders: v.exactOptional(texts),
	certificates: v.array(hostCertificate),
	kubeconfigs: v.array(kubeconfig),
	etcdData: v.exactOptional(etcdFolder),
	/** Only if the settings of etcd lead to no data: the one usual folder that has some. */
	unusedEtcdData: v.exactOptional(etcdFolder),
	/** Only if a file of a component is missing or not named: the files that it could mean. */
	nearbyFiles: v.exactOptional(texts),
	/** Of a server of K3s or RKE2 that has data. `external`: `datastore-endpoint` names it. */
	datastore: v.exactOptional(v.picklist(['etcd', 'sqlite', 'external'])),
	sqlite: v.exactOptional(sqliteShape),
	rancher: v.exactOptional(rancherShape),
	/** Missing if none was tested. */
	connections: v.exactOptional(v.array(hostConnection)),
	/** Only if the whole logs were read. */
	episodes: v.exactOptional(v.array(episode)),
});

const hostFailure = v.object({
	message: text,
	/** The host did not respond. After any other failure, it may be running. */
	isUnreachable: flag,
});

export type HostName = Infer<typeof hostName>;
const hostName = v.object({
	/** The name in reports: the host's own, or the one that the user gave. */
	name: text,
	/** What follows `ssh`; missing for the machine of the diagnosis. */
	destination: v.exactOptional(text),
});

const answered = v.object({
	...hostName.entries,
	state,
	/** The user did not name it: it was read because its member does not work. */
	isFollowUp: v.exactOptional(v.literal(true)),
});
const failed = v.object({ ...hostName.entries, failure: hostFailure });

/** A host that was asked: its state, or why it is not known. */
export type HostReply = Infer<typeof hostReplyShape>;
export const hostReplyShape = v.lazy(reply => (isObject(reply) && 'state' in reply ? answered : failed));
