import type { LintOptions } from '../../config/lint/lint.ts';
import { finish } from '../../base/node/yielding.ts';
import type { Collected } from '../../engine/collect.ts';
import type { Report } from '../../engine/report.ts';
import type { Found } from '../../etcd/import/found.ts';
import { reasonsOf } from '../../logs/log-reasons.ts';
import type { Facts } from '../../model/facts.ts';
import type { LogDigest } from '../../model/log-facts.ts';
import { addEvidence, withLogs } from '../../saved/evidence/add-evidence.ts';
import { findLastTime } from '../../saved/evidence/logs-time.ts';
import { readOutput } from '../../saved/evidence/read-output.ts';
import type { ReadLog } from '../../saved/evidence/read-log.ts';
import { findError } from '../../saved/evidence/set-aside.ts';
import { findOutdatedSources, hasOwner, weighLogs, type WeighedLogs } from '../../saved/evidence/weigh-logs.ts';
import { findBroken, withoutPastLines } from '../../saved/evidence/working-writers.ts';
import { collectingObjectFacts, findObjectsTime } from '../../saved/objects/object-facts.ts';
import type { Saved } from '../../saved/saved.ts';
import { readCopied, type CopiedContent } from '../text/copied-texts.ts';
import { findCollectionTime } from './saved-time.ts';

const lastLines = 100;

export interface SavedReading {
	/** Whether it shows objects, metrics or machines. */
	readonly hasState: boolean;
	/** It has the layout of a known tool. */
	readonly isBundle: boolean;
	/** The paths that the user named. */
	readonly given: readonly string[];
	readonly lint: LintOptions;
}

export interface ReadSaved extends WeighedLogs {
	readonly collected: Collected;
	readonly collectedAt: number | undefined;
	/** All that were read, also those that were set aside. */
	readonly logs: readonly LogDigest[];
	/** The output of etcdctl that was among the logs. */
	readonly answers: readonly Found[];
	readonly isAnswerDated: boolean;
	readonly linted: readonly Report[];
}

/** Turns all parts of saved output into facts. */
export async function readSaved(saved: Saved, reading: SavedReading, signal: AbortSignal): Promise<ReadSaved> {
	const { hasState, isBundle, given, lint } = reading;
	// Standard input can be read only once.
	const collectedAt = hasState ? await findCollectionTime(saved, signal) : undefined;
	const now = collectedAt ?? lint.now;
	const ofObjects = await finish(collectingObjectFacts(saved, now), signal);
	const texts: CopiedContent[] = [];
	// A bundle has the logs of all pods, and its objects show which of them matter.
	for (const log of saved.logs.filter(each => !isBundle || !hasOwner(each))) {
		const content = await readCopied(hasState ? withoutPastLines(log, ofObjects.facts) : log, lint, signal);
		texts.push({ ...content, source: log });
	}
	const answers = texts.flatMap(each => each.answers);
	const evidence = await addEvidence(ofObjects, saved, answers, now, signal);
	const logs = texts.flatMap(({ source, digest }): ReadLog[] =>
		digest && (!hasState || saysAnything(digest, isBundle))
			? [{ source, digest, isFound: !given.includes(source.origin.file) }]
			: [],
	);
	const ofState = findNewest([saved.collectedAt, findObjectsTime(saved)]);
	const answeredAt = findNewest([...texts.map(each => each.answeredAt), ...(await listAnswerTimes(saved, signal))]);
	const broken = findBroken(evidence.facts, saved);
	const weighed = weighLogs({
		facts: evidence.facts,
		objects: saved.objects,
		broken,
		logs,
		collectedAt: ofState,
		newest: findNewest([collectedAt, answeredAt, ...texts.map(({ digest }) => digest?.last)]),
		today: Math.max(lint.now, now),
	});
	const outdated = findOutdatedSources(weighed, { facts: evidence.facts, broken });
	const current = { ...saved, logs: saved.logs.filter(log => !outdated.includes(log)) };
	const collected = outdated.length > 0 ? await addEvidence(ofObjects, current, answers, now, signal) : evidence;
	return {
		...weighed,
		collected: { ...collected, facts: withOtherError(withLogs(collected.facts, weighed.kept), weighed, saved) },
		collectedAt,
		logs: logs.map(({ digest }) => digest),
		answers,
		isAnswerDated: answeredAt !== undefined,
		linted: isBundle ? [] : texts.flatMap(each => each.linted),
	};
}

/** The errors of etcdctl have a date. */
async function listAnswerTimes({ outputs }: Saved, signal: AbortSignal): Promise<(number | undefined)[]> {
	const times: (number | undefined)[] = [];
	for (const output of outputs.filter(({ command = 'etcdctl' }) => command.includes('etcdctl'))) {
		times.push(findLastTime((await readOutput(output, signal)).lines.slice(-lastLines)));
	}
	return times;
}

function findNewest(times: readonly (number | undefined)[]): number | undefined {
	return times.reduce((newest, time) => (time !== undefined && time > (newest ?? 0) ? time : newest), undefined);
}

/** Beside objects, people write remarks. A collector also saves its own log, and those of any other software. */
function saysAnything(log: LogDigest, isBundle: boolean): boolean {
	const { program = 'kubectl', ending, foreign, lines } = log;
	return isBundle
		? reasonsOf(log).length > 0 || (ending === 'error' && program !== 'kubectl')
		: foreign < lines || reasonsOf(log).length > 0;
}

/** The cause of a failing row quotes the last error that a person has pasted beside it, and that no rule knows. */
function withOtherError(
	facts: Partial<Facts>,
	{ kept, judgedElsewhere, unexplained }: WeighedLogs,
	{ objects }: Saved,
): Partial<Facts> {
	const { savedObjects } = facts;
	const transcripts = new Set(objects.map(({ origin }) => origin.file));
	const otherError = [...kept, ...judgedElsewhere, ...unexplained]
		.filter(
			({ source, digest }) => transcripts.has(digest.document) && !hasOwner(source) && reasonsOf(digest).length === 0,
		)
		.map(({ digest }) => findError(digest)?.text)
		.findLast(Boolean);
	return savedObjects && otherError !== undefined ? { ...facts, savedObjects: { ...savedObjects, otherError } } : facts;
}
