import type { KubernetesFact, KubernetesFacts } from './kubernetes.ts';
import type { DerivedFacts } from './derived-facts.ts';
import type { MemberDisk } from './disk-facts.ts';
import type { Doubt } from './doubt.ts';
import type { HostReply } from './host.ts';
import type { LogDigest, LogTail } from './log-facts.ts';
import type { Member, Sample, Handshake, Certificate, DocumentId } from './values.ts';

export type { Member, Sample, Handshake, Certificate, DocumentId } from './values.ts';

/**
 * Each fact is the answer to one question to a cluster or the workspace. All facts are JSON, so a run can be recorded
 * and judged again. IDs are lower-case hexadecimal, as `etcdctl` prints them.
 */
export interface Facts extends KubernetesFacts, DerivedFacts {
	/** Start of the run in milliseconds since 1970, by the clock of this machine. */
	readonly now: number;
	/** Queried endpoints, in order. */
	readonly endpoints: readonly Endpoint[];
	/** The member list of each member (serializable: works without quorum). */
	readonly memberLists: readonly Reply<MemberList>[];
	readonly statuses: readonly Reply<Status>[];
	/** Second sample of all members after 500 ms, only if the first one showed a disagreement or a lag; otherwise empty. */
	readonly statusesLater: readonly Reply<Status>[];
	/** Read through raft, so it needs quorum. `Status.errors` contains the alarms that each member knows. */
	readonly alarms: readonly Reply<readonly Alarm[]>[];
	/** HashKV of all members at one revision. */
	readonly hashes: readonly Reply<DataHash>[];
	readonly serializableReads: readonly Reply<TimedRead>[];
	readonly linearizableReads: readonly Reply<TimedRead>[];
	readonly metrics: readonly Reply<MetricsWindow>[];
	/** How promptly each process responded during the window. */
	readonly pauses: readonly Reply<Pauses>[];
	readonly health: readonly Reply<Health>[];
	readonly versions: readonly Reply<VersionAnswer>[];
	/** Certificates from the TLS handshake. No entry for endpoints without TLS. */
	readonly certificates: readonly Reply<Handshake>[];
	/** Each peer URL of the member lists, as seen from this machine. `endpoint` is the peer URL, `memberId` its member. */
	readonly peerConnections: readonly Reply<PeerConnection>[];
	/** The advertised client URLs of members that respond only at another address. `memberId` is the member that advertises it. */
	readonly advertisedUrls: readonly Reply<MemberAt>[];
	/** The response of the JSON gateway to a status request without a token. */
	readonly jsonGateways: readonly Reply<GatewayAnswer>[];
	/** Certificates that this connection uses: its client certificate and CA certificates. */
	readonly ownCertificates: readonly OwnCertificate[];
	readonly clocks: readonly Reply<Clock>[];
	readonly authentication: readonly Reply<Authentication>[];
	/** Whether a client without certificate and password can read. */
	readonly anonymousReads: readonly Reply<AnonymousRead>[];
	/** Snapshots that Quorum saved or imported on this machine, of any cluster. */
	readonly snapshots: readonly KnownSnapshot[];
	/** Database sizes in the earlier runs of this cluster that are stored on this machine, oldest first. */
	readonly earlierSizes: readonly EarlierSize[];
	/** Components of this cluster as the workspace files configure them. */
	readonly manifests: readonly ComponentSpec[];
	/** Parsed documents of files that are edited or linted. Never read from a cluster, never recorded. */
	readonly documents: readonly ConfigDocument[];
	/** Versions for those files, if the files do not specify them. */
	readonly targets: Targets;
	/** Certificates that those files refer to, if they are in the workspace. */
	readonly certificateFiles: readonly CertificateFile[];
	/** Content of member files, one entry for each path; the member may not be running. Never read from a cluster. */
	readonly disks: readonly MemberDisk[];
	readonly logs: readonly LogDigest[];
	/** Only in recordings of `quorum collect`, for the timeline. */
	readonly logTails: readonly LogTail[];
	/** The machines that were read, locally or over ssh. */
	readonly hosts: readonly HostReply[];
}

/** Facts from files alone: checks that need nothing else run while the user types. */
export type FileFact = 'documents' | 'targets' | 'certificateFiles' | 'fileErrors';

/** Facts from data that etcd left on disk. */
export type DiskFact = 'disks' | 'logs' | 'logTails';

export type FactName = keyof Facts;

export type ListFact = { [K in FactName]: Facts[K] extends readonly unknown[] ? K : never }[FactName];

/** Reads a fact. One that waits for a second sample gives what it has to `onInterim` first. */
export type Probe<T> = (signal: AbortSignal, onInterim?: (soFar: T) => void) => Promise<T>;

/** How each fact is read. An adapter reads some; a recording provides all. */
export type Probes = { readonly [K in FactName]: Probe<Facts[K]> };

/** `earlierSizes` is added later, because the cluster must be known. */
export type LiveProbes = Omit<Probes, FileFact | DiskFact | KubernetesFact | 'earlierSizes' | 'hosts'>;

/** Further facts that are read if a kubeconfig is available. */
export type KubernetesProbes = Pick<Probes, KubernetesFact>;

/** The response of one endpoint when all were queried. No response is a fact, not an error. */
export type Reply<T> = From & ({ readonly answer: T } | { readonly silence: RequestFailure });

/** The endpoint that was queried. */
export interface From {
	readonly endpoint: string;
	/** Missing while the member at this endpoint is not known. */
	readonly memberId?: string;
	readonly memberName?: string;
}

/** Why there was no answer: checks use the stage, users read the message. */
export interface RequestFailure {
	readonly stage: Stage;
	readonly message: string;
	/**
	 * More detail than the stage: not supported by this version or role; too much data to hash without asking; the member
	 * has not reached the requested revision; the imported files do not show whether it was queried; the port responded
	 * to a handshake in plain text.
	 */
	readonly cause?: 'unsupported' | 'too-large' | 'lagging' | 'omitted' | 'no-tls';
}

/** How far a request got. `etcd`: it arrived, and the member returned an error. */
export type Stage = 'dns' | 'tcp' | 'tls' | 'protocol' | 'authentication' | 'permission' | 'deadline' | 'etcd';

export interface Endpoint {
	readonly url: string;
	readonly source: 'given' | 'discovered';
	/** The member that was here when the cluster last responded. */
	readonly memberName?: string;
	/** It is an `etcd grpc-proxy`. */
	readonly isProxy?: true;
}

/** The member that responds at a URL. */
export interface MemberAt {
	readonly memberId: string;
	readonly clusterId: string;
}

export interface GatewayAnswer {
	/** HTTP status. */
	readonly status: number;
	/** The error; empty for the status 200. */
	readonly reason: string;
}

export interface MemberList {
	readonly clusterId: string;
	readonly members: readonly Member[];
}

export interface Status {
	readonly memberId: string;
	readonly clusterId: string;
	readonly version: string;
	/** `0` if this member knows no leader. */
	readonly leaderId: string;
	readonly isLearner: boolean;
	readonly revision: number;
	readonly raftTerm: number;
	readonly raftIndex: number;
	readonly raftAppliedIndex: number;
	readonly dbSizeBytes: number;
	readonly dbSizeInUseBytes: number;
	readonly errors: readonly string[];
	/** etcd 3.6 and newer. */
	readonly storageVersion?: string;
	/** etcd 3.6 and newer. Omitted for 3.6.0 to 3.6.5, which report it incorrectly. */
	readonly quotaBytes?: number;
	readonly downgradeTarget?: string;
}

export interface Alarm {
	readonly memberId: string;
	readonly alarm: 'NOSPACE' | 'CORRUPT';
}

export interface DataHash {
	readonly hash: number;
	/** The revision that was hashed, equal for all members of a run. */
	readonly hashRevision: number;
	readonly compactRevision: number;
	/** The member's newest revision when it responded. */
	readonly revision: number;
}

export interface TimedRead {
	/** Duration of the fastest of up to three reads. */
	readonly tookMs: number;
	/** etcd denied access to the key. This shows that reads work as well as a value does. */
	readonly denied?: boolean;
}

/** Two samples of a member's counters; `second` is missing if the window is 0. */
export interface MetricsWindow {
	readonly url: string;
	readonly windowMs: number;
	readonly first: readonly Sample[];
	readonly second?: readonly Sample[];
	/** By gRPC method: the calls of Quorum itself that may have failed between the samples. */
	readonly ownFailures?: Readonly<Record<string, number>>;
}

/** Responses to a repeated request that needs no disk and no peer. Time in which this machine paused does not count. */
export interface Pauses {
	readonly watchedMs: number;
	/** The shortest wait for a response or its first byte: the network path from here is not slower. */
	readonly fastestMs: number;
	/** Waits in which the host accepted a second connection, and neither one got a response. */
	readonly silencesMs: readonly number[];
	/** Late responses for which the second connection was late too, or got its response first. */
	readonly networkDelays: number;
}

/** The three health endpoints; one that this version does not have is missing. */
export interface Health {
	readonly health?: HealthPage;
	readonly livez?: HealthPage;
	readonly readyz?: HealthPage;
}

export interface HealthPage {
	readonly ok: boolean;
	/** Reason or failed checks, as the server reported them. */
	readonly reason: string;
}

export interface VersionAnswer {
	readonly server: string;
	readonly cluster: string;
}

export interface PeerConnection {
	/** HTTP status; missing if only the TLS handshake was possible. */
	readonly status?: number;
	/** The cluster that the member belongs to, or tries to join. */
	readonly clusterId?: string;
	readonly handshake?: Handshake;
}

/** A certificate file of the connection. */
export interface OwnCertificate {
	readonly use: 'client' | 'authority';
	readonly certificate: Certificate;
}

export interface Clock {
	/** The member's clock minus the clock of this machine. */
	readonly offsetMs: number;
	/** HTTP dates have whole seconds, and the response took some time. */
	readonly uncertaintyMs: number;
}

export interface Authentication {
	readonly enabled: boolean;
	readonly authRevision: number;
}

export interface AnonymousRead {
	readonly accepted: boolean;
	/** Stage that denied the read: `tls` for a missing client certificate, `authentication` for a missing user. */
	readonly refusedBy?: Stage;
}

/** A snapshot that was verified when it was added to the catalog. */
export interface KnownSnapshot {
	readonly clusterId: string;
	/** File name without its folder: recordings are shared. */
	readonly file: string;
	/** Milliseconds since 1970. */
	readonly takenAt: number;
	readonly sizeBytes: number;
	/** Whether the file has changed since it was verified. */
	readonly state: 'good' | 'missing' | 'changed';
	/** These tell apart clusters with the same ID. Missing in recordings of earlier versions. */
	readonly memberIds?: readonly string[];
	readonly revision?: number;
	/** `endpointTag` of each endpoint at which a member responded when it was saved. */
	readonly endpointTags?: readonly number[];
}

export interface EarlierSize {
	readonly takenAt: number;
	readonly memberId: string;
	readonly dbSizeBytes: number;
}

export interface ComponentSpec {
	readonly document: DocumentId;
	readonly component: string;
	/** The etcd member that the file configures; missing if it is for all members. */
	readonly memberName?: string;
	/** Without the leading dashes. */
	readonly flags: Readonly<Record<string, string>>;
	readonly version?: string;
	/** True if the tool that reads the file sets further flags: a flag that is missing here may be set. */
	readonly isPartial?: boolean;
	/** For a file of etcd: where the paths in `flags` are on the host. Missing if the file does not show that. */
	readonly mounts?: readonly { readonly path: string; readonly hostPath?: string }[];
}

/** One document as written: decoders differ in how they treat duplicate keys, wrong case and missing quotes. */
export interface ConfigDocument {
	readonly id: DocumentId;
	/** Detected from the content: `kubeadm/ClusterConfiguration`, `static-pod`, `etcd-config`; `empty` has only comments, and in `invalid`, a syntax error hides the kind. */
	readonly kind: string;
	readonly apiVersion: string;
	/** A program reads the documents of one bundle together: those of one file, or of one value of a ConfigMap. */
	readonly bundle: string;
	readonly root: ConfigNode;
	/** Messages of YAML errors; `Anchor` of kind `syntax` refers to them by index. */
	readonly errors: readonly string[];
	/** `errors` are those of the document that contains this one. */
	readonly isInInvalid?: true;
	/** The cause of the first error, if it is a line that does not belong in the file. */
	readonly stray?: 'fence' | 'comment';
	/** The `---` before it is missing: programs read it and the previous one as one document. */
	readonly lacksSeparator?: true;
	/** Embedded in a document of another program, which sets the kind and missing fields. */
	readonly isPart?: true;
	/** Signs that its program does not read exactly this text. Missing if there are none. */
	readonly doubts?: readonly Doubt[];
	/** Kubernetes version that the surrounding documents specify. */
	readonly kubernetes?: string;
	/** Equal for files in one folder; opaque. */
	readonly folder?: string;
	/** Distribution, where K3s and RKE2 differ. */
	readonly distribution?: 'k3s' | 'rke2';
}

/**
 * Aliases and merge keys are resolved; values that are too large or recursive become opaque scalars. A placeholder can add
 * fields to a map that `isOpen`.
 */
export type ConfigNode =
	| { readonly kind: 'map'; readonly entries: readonly ConfigEntry[]; readonly isOpen?: true }
	| { readonly kind: 'list'; readonly items: readonly ConfigNode[] }
	| ConfigScalar;

export interface ConfigEntry {
	readonly key: string;
	readonly value: ConfigNode;
	/** Overrides a key from `<<`, which strict parsers report as a duplicate. */
	readonly overrides?: true;
}

export interface ConfigScalar {
	readonly kind: 'scalar';
	/** By the YAML 1.1 rules of Kubernetes: `yes` and `on` are of type `bool`. */
	readonly type: 'string' | 'bool' | 'int' | 'float' | 'null';
	/** Unquoted; plain scalars as written. */
	readonly text: string;
	/** A placeholder, or a value that was not parsed: it cannot be judged. */
	readonly opaque?: true;
}

/** A certificate file in the workspace, and the flag that refers to it. */
export interface CertificateFile {
	readonly document: DocumentId;
	readonly flag: string;
	/** The first certificate of the file; the others are its issuers. */
	readonly certificate: Certificate;
}

export interface Targets {
	readonly kubernetes?: string;
	readonly etcd?: string;
}
