import { addOns, findMostTelling, showsHealth } from '../../logs/log-doubts.ts';
import { reasonsOf } from '../../logs/log-reasons.ts';
import type { OpenError } from '../../logs/open-error.ts';
import { findMessageTimes } from '../../logs/time/message-times.ts';
import type { Facts } from '../../model/facts.ts';
import type { LogDigest } from '../../model/log-facts.ts';
import { clusterIdOf, knownMembers } from '../../model/members.ts';
import type { Origin, SavedObject } from '../saved.ts';
import type { ReadLog } from './read-log.ts';
import { findWorkingWriters, type Broken } from './working-writers.ts';

/** What else was saved. Times are milliseconds since 1970. */
export interface Beside {
	readonly facts: Partial<Facts>;
	readonly objects: readonly SavedObject[];
	readonly broken: Broken;
	readonly logs: readonly ReadLog[];
	/** Of the objects or the bundle, if they have a date. */
	readonly collectedAt: number | undefined;
	/** The newest date in any input. */
	readonly newest: number | undefined;
	readonly today: number;
}

export type SetAsideReason =
	| { readonly kind: 'too-old'; readonly endedAt: number; readonly newest: number }
	| { readonly kind: 'other-cluster'; readonly own: string; readonly other: string }
	/** Without a name, it is any pod that can have written the log. */
	| { readonly kind: 'ready'; readonly name: string | undefined; readonly shownAt: Origin };

/** The only place that lets the errors of a log not count. Without a reason they stay, whatever else is healthy. */
export function findReasonToSetAside(log: ReadLog, beside: Beside): SetAsideReason | undefined {
	return findAge(log, beside) ?? findOtherCluster(log.digest, beside.facts) ?? findLaterSuccess(log, beside);
}

/** The line that says best what is wrong at the end of a log. */
export function findError(log: LogDigest): OpenError | undefined {
	const message = reasonsOf(log)[0]?.messages.at(-1);
	return message
		? { file: log.document, line: message.lineNumber, text: message.text, program: message.program }
		: findMostTelling([log]);
}

/** A program that has exited writes no more, so its log can be this much older than the others. Quorum default. */
export const incidentMs = 86_400_000;
/** Quorum default. */
const historyMs = 3_600_000;
/** A container that keeps crashing writes again within half of this. Source: Kubernetes, the longest back-off. */
const silenceMs = 600_000;

function findAge(log: ReadLog, beside: Beside): SetAsideReason | undefined {
	const { digest } = log;
	const endedAt = digest.last ?? findLatestEnd(digest, beside.today);
	if (endedAt === undefined || !(findError(digest) ?? digest.missedPeers)) {
		return undefined;
	}
	const limits = [
		{ newest: beside.newest, maxAgeMs: incidentMs },
		// Without a zone, a time can be wrong by hours.
		...(digest.last === undefined ? [] : listShorterLimits(log, beside)),
	];
	const newest = limits.find(({ newest: time = endedAt, maxAgeMs }) => time - endedAt > maxAgeMs)?.newest;
	return newest === undefined ? undefined : { kind: 'too-old', endedAt, newest };
}

/** klog and the journal leave out the year, so the log has ended at this time or in an earlier year. */
function findLatestEnd({ tail = [] }: LogDigest, today: number): number | undefined {
	return findMessageTimes(tail, { now: today }).times.at(-1);
}

interface Limit {
	readonly newest: number | undefined;
	readonly maxAgeMs: number;
}

/** A program that goes on repeats its errors. The logs in a folder were collected together. */
function listShorterLimits({ digest, isFound }: ReadLog, { collectedAt, logs, broken }: Beside): Limit[] {
	const { program, ending } = digest;
	const endOf = (all: readonly ReadLog[]): number => all.reduce((end, each) => Math.max(end, each.digest.last ?? 0), 0);
	const folderEnd = isFound ? endOf(logs.filter(each => each.isFound)) : undefined;
	if (ending !== undefined) {
		// An unknown program that a rule knows can be a component that has stayed down.
		const isApplication = addOns.has(program) && reasonsOf(digest).every(({ rule }) => !rule);
		const isLeftOver = isFound && !broken.hasNode;
		return [
			...(isApplication ? [{ newest: folderEnd, maxAgeMs: historyMs }] : []),
			...(isApplication || isLeftOver ? [{ newest: collectedAt, maxAgeMs: silenceMs }] : []),
		];
	}
	// Scripts in containers run kubectl.
	const isOfPod = addOns.has(program) || program === 'kubectl';
	const workingEnd = endOf(logs.filter(each => showsHealth(each.digest)));
	return [
		{ newest: collectedAt, maxAgeMs: silenceMs },
		...(isOfPod ? [{ newest: folderEnd, maxAgeMs: silenceMs }] : []),
		...(addOns.has(program) ? [{ newest: workingEnd, maxAgeMs: historyMs }] : []),
	];
}

/** A member that has started a cluster of its own has another ID, too. But it has an address of this one, or names one. */
function findOtherCluster(
	log: LogDigest,
	{ statuses = [], memberLists = [] }: Partial<Facts>,
): SetAsideReason | undefined {
	const { clusterId: own, addresses = [], initialCluster = '', tail = [] } = log;
	const other = clusterIdOf({ statuses });
	const hostOf = (url: string): string => URL.parse(url)?.hostname ?? url;
	const hosts = knownMembers({ memberLists }).flatMap(({ peerUrls, clientUrls }) =>
		[...peerUrls, ...clientUrls].map(hostOf),
	);
	if (own === undefined || other === '' || own === other || addresses.length === 0 || hosts.length === 0) {
		return undefined;
	}
	const named = [...addresses, initialCluster, ...tail.map(({ text }) => text)].join(' ');
	return [other, ...hosts].some(name => named.includes(name)) ? undefined : { kind: 'other-cluster', own, other };
}

function findLaterSuccess(log: ReadLog, beside: Beside): SetAsideReason | undefined {
	const { facts, objects, broken } = beside;
	const writers = findWorkingWriters(log, facts, broken);
	if (writers.objects.length === 0) {
		return undefined;
	}
	const names = new Set(writers.objects.map(({ kind, metadata }) => `${kind} ${metadata.name}`));
	const isAnyOrder = writers.isAnyOrder === true || hasGoneSilent(log.digest);
	const shown = objects.findLast(each => {
		const { kind, metadata } = each.brief ?? each.object;
		return names.has(`${kind} ${metadata.name}`) && (isAnyOrder || isShownAfter(each, log, beside));
	});
	const name = writers.isAnyPod ? undefined : (shown?.brief ?? shown?.object)?.metadata.name;
	return shown && { kind: 'ready', name, shownAt: shown.origin };
}

/** Whether the log goes on for long without any of its errors. */
function hasGoneSilent(log: LogDigest): boolean {
	const { tail = [], lastErrors = [], ending } = log;
	const errors = new Set([...lastErrors, ...reasonsOf(log).flatMap(({ messages }) => messages)]);
	const { times, now = 0 } = findMessageTimes(tail, {});
	return ending === undefined && now - (times[tail.findLastIndex(each => errors.has(each))] ?? now) > silenceMs;
}

/** In a text, the order of the lines shows what is later. A table in another file has no date. */
function isShownAfter({ origin, detail }: SavedObject, { digest, isFound }: ReadLog, { collectedAt }: Beside): boolean {
	if (origin.file === digest.document) {
		return origin.line > (findError(digest)?.line ?? 0);
	}
	if (isFound) {
		return detail !== 'row' || digest.ending !== 'error';
	}
	// A node reports only every few minutes.
	return detail !== 'row' && collectedAt !== undefined && (digest.last ?? 0) < collectedAt + silenceMs;
}
