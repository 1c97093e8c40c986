import * as v from 'valibot';
import { flag, moment, number, text, type Infer } from '../../base/schema.ts';
import { certificateFile, componentSpec, configDocument, targets } from './config-shape.ts';
import { diskShape } from '../disk-facts.ts';
import * as etcd from './etcd-shape.ts';
import { hostReplyShape } from './host-shape.ts';
import { kubernetesShapes } from './kubernetes-shape.ts';
import { logShape, logTailShape } from '../log-facts.ts';
import { presence } from './presence-shape.ts';
import { replies } from './reply-shape.ts';
import { handshake } from '../values.ts';
import { etcdAccess } from './etcd-access-shape.ts';

export type EarlierSize = Infer<typeof earlierSize>;
const earlierSize = v.object({ takenAt: moment, memberId: text, dbSizeBytes: number });

/** A snapshot that was verified when it was added to the catalog. */
export type KnownSnapshot = Infer<typeof knownSnapshot>;
const knownSnapshot = v.object({
	clusterId: text,
	/** File name without its folder: recordings are shared. */
	file: text,
	/** Milliseconds since 1970. */
	takenAt: moment,
	sizeBytes: number,
	/** Whether the file has changed since it was verified. */
	state: v.picklist(['good', 'missing', 'changed']),
	/** These tell apart clusters with the same ID. Missing in recordings of earlier versions. */
	memberIds: v.exactOptional(v.array(text)),
	revision: v.exactOptional(number),
	/** `endpointTag` of each endpoint at which a member responded when it was saved. */
	endpointTags: v.exactOptional(v.array(number)),
});

/** The facts that are sampled over time, at one moment. */
export type FactSample = Infer<typeof factSample>;
const factSample = v.object({
	/** Milliseconds since 1970. */
	at: moment,
	/** Only a poll has seen the cluster at this time, which is not enough for steps. */
	isPoll: v.exactOptional(v.literal(true)),
	facts: v.object({
		statuses: v.exactOptional(replies(etcd.status)),
		memberLists: v.exactOptional(replies(etcd.memberList)),
		linearizableReads: v.exactOptional(replies(etcd.timedRead)),
		health: v.exactOptional(replies(etcd.health)),
		apiServerHealth: v.exactOptional(kubernetesShapes.apiServerHealth),
	}),
});

/** The facts that a recording can contain. */
export type RecordedFacts = Infer<v.ObjectSchema<typeof factShapes, undefined>>;
export const factShapes = {
	/** Start of the run in milliseconds since 1970, by the clock of this machine. */
	now: moment,
	/**
	 * Set if the Kubernetes objects come from saved output. `isNowEstimated`: nothing shows when it was saved. `otherError`: the
	 * last error in the text beside them, which no rule knows. `distribution`: by the objects, or by the tool that saved them.
	 */
	savedObjects: v.object({
		isNowEstimated: flag,
		otherError: v.exactOptional(v.string()),
		distribution: v.exactOptional(etcdAccess.entries.distribution),
	}),
	/** Queried endpoints, in order. */
	endpoints: v.array(etcd.endpoint),
	/** The member list of each member (serializable: works without quorum). */
	memberLists: replies(etcd.memberList),
	statuses: replies(etcd.status),
	/** Second sample of all members after 500 ms, only if the first one showed a disagreement or a lag; otherwise empty. */
	statusesLater: replies(etcd.status),
	/** Read through raft, so it needs quorum. `Status.errors` contains the alarms that each member knows. */
	alarms: replies(v.array(etcd.alarm)),
	/** HashKV of all members at one revision. */
	hashes: replies(etcd.dataHash),
	serializableReads: replies(etcd.timedRead),
	linearizableReads: replies(etcd.timedRead),
	metrics: replies(etcd.metricsWindow),
	/** How promptly each process responded during the window. */
	pauses: replies(etcd.pauses),
	/** How each endpoint responded through the window. If that changed, the other facts are those of its end. */
	presence: replies(presence),
	health: replies(etcd.health),
	versions: replies(etcd.versionAnswer),
	/** Certificates from the TLS handshake. No entry for endpoints without TLS. */
	certificates: replies(handshake),
	/** Each peer URL of the member lists, as seen from this machine. `endpoint` is the peer URL, `memberId` its member. */
	peerConnections: replies(etcd.peerConnection),
	/** The advertised client URLs of members that respond only at another address. `memberId` is the member that advertises it. */
	advertisedUrls: replies(etcd.memberAt),
	/** The response of the JSON gateway to a status request without a token. */
	jsonGateways: replies(etcd.gatewayAnswer),
	/** Certificates that this connection uses: its client certificate and CA certificates. */
	ownCertificates: v.array(etcd.ownCertificate),
	clocks: replies(etcd.clock),
	authentication: replies(etcd.authentication),
	/** Whether a client without certificate and password can read. */
	anonymousReads: replies(etcd.anonymousRead),
	/** Database sizes in the earlier runs of this cluster that are stored on this machine, oldest first. */
	earlierSizes: v.array(earlierSize),
	/** Snapshots that Quorum saved or imported on this machine, of any cluster. */
	snapshots: v.array(knownSnapshot),
	/** Components of this cluster as the workspace files configure them. */
	manifests: v.array(componentSpec),
	/** Parsed documents of files that are edited or linted. Never read from a cluster, never recorded. */
	documents: v.array(configDocument),
	/** Certificates that those files refer to, if they are in the workspace. */
	certificateFiles: v.array(certificateFile),
	/** Versions for those files, if the files do not specify them. */
	targets,
	...kubernetesShapes,
	/** Content of member files, one entry for each path; the member may not be running. Never read from a cluster. */
	disks: v.array(diskShape),
	logs: v.array(logShape),
	/** Only in recordings of `quorum collect`, for the timeline. */
	logTails: v.array(logTailShape),
	/** The machines that were read, locally or over ssh. */
	hosts: v.array(hostReplyShape),
	/** Samples of a cluster that is watched, oldest first; missing in a single run (`readSeries`). */
	series: v.array(factSample),
};

// `Object.fromEntries` loses the names. `v.partial` would also allow `undefined`.
const optionalFacts = Object.fromEntries(
	Object.entries(factShapes).map(([name, shape]) => [name, v.exactOptional(shape)]),
) as {
	[K in keyof typeof factShapes]: v.ExactOptionalSchema<(typeof factShapes)[K], undefined>;
};

export const factsShape = v.object(optionalFacts);
