import * as v from 'valibot';
import { flag, moment, number, objectOf, schemaOf, text, texts, textsByName } from '../base/schema.ts';
import { doubtSigns } from './doubt.ts';
import type * as F from './facts.ts';
import { kubernetesShapes } from './kubernetes-shape.ts';
import { diskShape } from './disk-shape.ts';
import { hostReplyShape } from './host-shape.ts';
import type { LogTail } from './log-facts.ts';
import { logShape } from './log-shape.ts';
import { certificate, handshake, member, samples } from './shared-shape.ts';
import { isObject } from '../base/shapes.ts';

const from = objectOf<F.From>()({ endpoint: text, memberId: v.exactOptional(text), memberName: v.exactOptional(text) });
const stage = v.picklist(['dns', 'tcp', 'tls', 'protocol', 'authentication', 'permission', 'deadline', 'etcd']);
const silence = objectOf<F.RequestFailure>()({
	stage,
	message: text,
	cause: v.exactOptional(v.picklist(['unsupported', 'too-large', 'lagging', 'omitted', 'no-tls'])),
});

/** Exactly one of `answer` and `silence`: checks distinguish them by which one is present. */
function replies<T>(answer: v.GenericSchema<T>): v.GenericSchema<readonly F.Reply<T>[]> {
	const answered = v.object({ answer, silence: v.exactOptional(v.never()) });
	const silent = v.object({ silence });
	const outcome = v.lazy(reply => (isObject(reply) && 'answer' in reply ? answered : silent));
	// The compiler cannot infer the fields of an object with a type parameter.
	return v.array(v.intersect([from, outcome])) as v.GenericSchema as v.GenericSchema<readonly F.Reply<T>[]>;
}

const status = objectOf<F.Status>()({
	memberId: text,
	clusterId: text,
	version: text,
	leaderId: text,
	isLearner: flag,
	revision: number,
	raftTerm: number,
	raftIndex: number,
	raftAppliedIndex: number,
	dbSizeBytes: number,
	dbSizeInUseBytes: number,
	errors: texts,
	storageVersion: v.exactOptional(text),
	quotaBytes: v.exactOptional(number),
	downgradeTarget: v.exactOptional(text),
});

const page = v.exactOptional(objectOf<F.HealthPage>()({ ok: flag, reason: text }));

const child: v.GenericSchema<F.ConfigNode> = v.lazy(() => node);
const entry = objectOf<F.ConfigEntry>()({ key: text, value: child, overrides: v.exactOptional(v.literal(true)) });
const node = schemaOf<F.ConfigNode>()(
	v.variant('kind', [
		v.object({ kind: v.literal('map'), entries: v.array(entry), isOpen: v.exactOptional(v.literal(true)) }),
		v.object({ kind: v.literal('list'), items: v.array(child) }),
		v.object({
			kind: v.literal('scalar'),
			type: v.picklist(['string', 'bool', 'int', 'float', 'null']),
			text,
			opaque: v.exactOptional(v.literal(true)),
		}),
	]),
);

/** Shapes of all facts, to validate recordings. */
export const factShapes = {
	now: moment,
	endpoints: v.array(
		objectOf<F.Endpoint>()({
			url: text,
			source: v.picklist(['given', 'discovered']),
			memberName: v.exactOptional(text),
			isProxy: v.exactOptional(v.literal(true)),
		}),
	),
	memberLists: replies(objectOf<F.MemberList>()({ clusterId: text, members: v.array(member) })),
	statuses: replies(status),
	statusesLater: replies(status),
	alarms: replies(v.array(objectOf<F.Alarm>()({ memberId: text, alarm: v.picklist(['NOSPACE', 'CORRUPT']) }))),
	hashes: replies(
		objectOf<F.DataHash>()({ hash: number, hashRevision: number, compactRevision: number, revision: number }),
	),
	serializableReads: replies(objectOf<F.TimedRead>()({ tookMs: number, denied: v.exactOptional(flag) })),
	linearizableReads: replies(objectOf<F.TimedRead>()({ tookMs: number, denied: v.exactOptional(flag) })),
	metrics: replies(
		objectOf<F.MetricsWindow>()({
			url: text,
			windowMs: number,
			first: samples,
			second: v.exactOptional(samples),
			ownFailures: v.exactOptional(v.record(text, number)),
		}),
	),
	pauses: replies(
		objectOf<F.Pauses>()({ watchedMs: number, fastestMs: number, silencesMs: v.array(number), networkDelays: number }),
	),
	health: replies(objectOf<F.Health>()({ health: page, livez: page, readyz: page })),
	versions: replies(objectOf<F.VersionAnswer>()({ server: text, cluster: text })),
	certificates: replies(handshake),
	peerConnections: replies(
		objectOf<F.PeerConnection>()({
			status: v.exactOptional(number),
			clusterId: v.exactOptional(text),
			handshake: v.exactOptional(handshake),
		}),
	),
	advertisedUrls: replies(objectOf<F.MemberAt>()({ memberId: text, clusterId: text })),
	jsonGateways: replies(objectOf<F.GatewayAnswer>()({ status: number, reason: text })),
	ownCertificates: v.array(objectOf<F.OwnCertificate>()({ use: v.picklist(['client', 'authority']), certificate })),
	clocks: replies(objectOf<F.Clock>()({ offsetMs: number, uncertaintyMs: number })),
	authentication: replies(objectOf<F.Authentication>()({ enabled: flag, authRevision: number })),
	anonymousReads: replies(objectOf<F.AnonymousRead>()({ accepted: flag, refusedBy: v.exactOptional(stage) })),
	earlierSizes: v.array(objectOf<F.EarlierSize>()({ takenAt: moment, memberId: text, dbSizeBytes: number })),
	snapshots: v.array(
		objectOf<F.KnownSnapshot>()({
			clusterId: text,
			file: text,
			takenAt: moment,
			sizeBytes: number,
			state: v.picklist(['good', 'missing', 'changed']),
			memberIds: v.exactOptional(v.array(text)),
			revision: v.exactOptional(number),
			endpointTags: v.exactOptional(v.array(number)),
		}),
	),
	manifests: v.array(
		objectOf<F.ComponentSpec>()({
			document: text,
			component: text,
			memberName: v.exactOptional(text),
			flags: textsByName,
			version: v.exactOptional(text),
			isPartial: v.exactOptional(flag),
			mounts: v.exactOptional(v.array(v.object({ path: text, hostPath: v.exactOptional(text) }))),
		}),
	),
	documents: v.array(
		objectOf<F.ConfigDocument>()({
			id: text,
			kind: text,
			apiVersion: text,
			bundle: text,
			root: node,
			errors: texts,
			isInInvalid: v.exactOptional(v.literal(true)),
			stray: v.exactOptional(v.picklist(['fence', 'comment'])),
			lacksSeparator: v.exactOptional(v.literal(true)),
			isPart: v.exactOptional(v.literal(true)),
			doubts: v.exactOptional(
				v.array(
					v.object({
						sign: v.picklist(doubtSigns),
						evidence: text,
						within: v.exactOptional(v.array(v.union([text, number]))),
					}),
				),
			),
			kubernetes: v.exactOptional(text),
			folder: v.exactOptional(text),
			distribution: v.exactOptional(v.picklist(['k3s', 'rke2'])),
		}),
	),
	certificateFiles: v.array(objectOf<F.CertificateFile>()({ document: text, flag: text, certificate })),
	targets: objectOf<F.Targets>()({ kubernetes: v.exactOptional(text), etcd: v.exactOptional(text) }),
	...kubernetesShapes,
	disks: v.array(diskShape),
	logs: v.array(logShape),
	logTails: v.array(objectOf<LogTail>()({ document: text, lines: texts })),
	hosts: v.array(hostReplyShape),
};

// `Object.fromEntries` loses the names. `v.partial` would also allow `undefined`.
const optionalFacts = Object.fromEntries(
	Object.entries(factShapes).map(([name, shape]) => [name, v.exactOptional(shape)]),
) as {
	[K in keyof typeof factShapes]: v.ExactOptionalSchema<(typeof factShapes)[K], undefined>;
};

export const factsShape = schemaOf<Partial<Omit<F.Facts, 'fileErrors'>>>()(v.object(optionalFacts));
