import * as v from 'valibot';
import { flag, moment, number, text, texts, type Infer } from '../base/schema.ts';
import { voteShape } from '../model/shapes/action-shape.ts';
import { causeShape } from '../model/shapes/cause-shape.ts';
import { checkIdShape, findingShape } from '../model/shapes/finding-shape.ts';
import { leadShape } from '../model/shapes/lead-shape.ts';
import { permissionShape } from '../model/shapes/permission-shape.ts';
import { clusterStateShape, kubernetesStateShape, memberSummaryShape } from '../model/shapes/state-shape.ts';
import { factNameShape, verdictShape } from '../model/shapes/verdict-shape.ts';

export type CheckVerdict = Infer<typeof checkVerdict>;
const checkVerdict = v.object({ check: checkIdShape, verdict: verdictShape });

export type Refused = Infer<typeof refused>;
const refused = v.object({
	/** User name as in roles; missing if the API server does not report it. */
	user: v.exactOptional(text),
	permissions: v.record(factNameShape, permissionShape),
});

/** Kubernetes, etcd or hosts that were asked and could not be read. */
export type UnreadSource = Infer<typeof unreadSource>;
const unreadSource = v.object({
	names: texts,
	/** With the reason, if it is known. */
	sentence: text,
});

const share = v.object({ all: number, ready: number });

/** About a support bundle or other saved output, whose report is about the past. */
export type SavedSummary = Infer<typeof savedSummary>;
const savedSummary = v.object({
	/** The tool that wrote it, if its layout is known. */
	tool: v.exactOptional(text),
	/** Whether `takenAt` is the time of collection. */
	isTimeKnown: flag,
	nodes: v.exactOptional(share),
	/** Without those that have ended. */
	pods: v.exactOptional(share),
	/** Names of the nodes and pods that were not ready. */
	notReady: texts,
	/** Trouble that had ended by then, oldest first. */
	incidents: v.array(v.object({ first: moment, last: moment, text })),
	/** What was not collected and could show a fault, with the command that collects it. */
	lacks: v.array(v.object({ what: text, command: text })),
});

/** The result of a run, from which all output is made. */
export type Report = Infer<typeof reportShape>;
export const reportShape = v.object({
	/** Milliseconds since 1970. */
	takenAt: moment,
	cluster: v.object({ id: text, name: text }),
	members: v.array(memberSummaryShape),
	verdicts: v.array(checkVerdict),
	/** What works now; missing if no cluster was queried. */
	state: v.exactOptional(clusterStateShape),
	/** Missing if no API server was queried. */
	kubernetes: v.exactOptional(kubernetesStateShape),
	/** Every cause that the facts prove. `explain` picks those that are shown. */
	causes: v.exactOptional(v.array(causeShape)),
	/** The voters of etcd, by which `explain` orders actions. */
	votes: v.exactOptional(v.array(voteShape)),
	/** The state of the hosts that were read, if the cluster does not show it, as a sentence. */
	hostSummary: v.exactOptional(text),
	unreadSources: v.exactOptional(v.array(unreadSource)),
	/** The databases are large, and their hashes were not compared. */
	isDataUncompared: v.exactOptional(v.literal(true)),
	/** Options that connect the `quorum` commands in remedies to this cluster. */
	planOptions: v.exactOptional(text),
	/** Only earlier releases could store it. */
	changes: v.exactOptional(texts),
	/** What changed, if something is broken or a baseline was given. The other leads only if no cause gives the reason. */
	leads: v.exactOptional(v.array(leadShape)),
	/** Errors that go on in logs, and that no cause, finding or lead accounts for. */
	anomalies: v.exactOptional(leadShape),
	/** Remarks about the run itself, for example that TLS was not verified. */
	notes: texts,
	/** IDs of the checks and causes that threw; missing if none did. `notes` has the errors. */
	crashed: v.exactOptional(texts),
	/** Why a file that may matter was not checked, or only in part: one sentence for each. */
	uncheckedFiles: v.exactOptional(texts),
	/** A text has no known cause, and no sign that its program works. `notes` has its last errors. */
	isUnexplained: v.exactOptional(v.literal(true)),
	/** The most telling of these errors with its place, as a sentence. */
	openError: v.exactOptional(text),
	saved: v.exactOptional(savedSummary),
	/** What the API server denied, and to which user. */
	refused: v.exactOptional(refused),
	/** The stored run before this one, and its findings that are resolved now. */
	previous: v.exactOptional(v.object({ takenAt: moment, resolved: v.array(findingShape) })),
});
