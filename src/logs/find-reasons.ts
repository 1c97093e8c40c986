import { layers } from '../model/layer.ts';
import type { LogMessage } from '../model/log-facts.ts';
import { matchMessage, matchRule, type KeyedReason, type Match, type Writer } from './reason.ts';

export interface Reading extends Writer {
	/** Somebody chose these lines because they matter, so a single retried error counts. */
	readonly isExcerpt: boolean;
}

export interface FoundReason extends Match {
	readonly messages: readonly LogMessage[];
	readonly isFatal: boolean;
}

/** An error persists if it is logged this often, also in the last messages or the last minute. Quorum default. */
export const persistentCount = 5;
const recentMessages = 40;
export const recentMs = 60_000;
const soonMs = 300_000;

/** Errors that healthy programs log again and again. */
const noise =
	/\[WARNING |machine-id|oom_score_adj|rlimit|operation was canceled|context canceled|use of closed network connection|TLS handshake error from|failing open|[Pp]robe failed|failed to get (?:container|cgroup) (?:info|stats)|skip loading plugin|snapshotter\.v1\.|^rejected connection|flexvolume/i;

/** A running program looks for optional files, and connects to the servers of workloads. */
const tolerated =
	/^file\/(?:not-found|permission)|^other\/(?!no-space|read-only|io-error|too-many-files|address-in-use|no-address)/;

/** Errors that do not go away by a retry. */
const lasting =
	/^(?:api-server|etcd)\/(?:expired|not-yet-valid|unknown-authority|wrong-name|client-rejected)|\/no-space$/;

/** A client of the API server shows that it works. */
const apiServerWorks =
	/^(?:Caches are synced|Caches populated|Successfully registered node|Node was previously registered|[Ss]uccessfully acquired lease)/;

/** What is still wrong at the end of the messages, most likely cause first. */
export function findReasons(messages: readonly LogMessage[], reading: Reading): FoundReason[] {
	const texts = messages.map(({ text }) => text);
	const matches = messages.flatMap((message, index) => {
		const { program = reading.program } = message;
		const writer = program === reading.program ? reading : { program, isMixed: reading.isMixed };
		const match = matchOne(message, { ...writer, goesOn: message.level !== 'fatal' }, texts, reading.isExcerpt);
		return match && !isOver(match, messages, index) ? [{ ...match, message, index }] : [];
	});
	const hasEnded = messages.some(({ level, isBeforeStart }) => level === 'fatal' && !isBeforeStart);
	const found = [...Map.groupBy(matches, ({ reason }) => `${reason.id} ${reason.key}`).values()].flatMap(alike => {
		const last = alike.findLast(({ message }) => message.level === 'fatal') ?? alike.at(-1);
		if (!last) {
			return [];
		}
		const { reason, rule, message, index } = last;
		const own = alike.map(each => each.message);
		const isFatal = message.level === 'fatal';
		const isOften = hasEnded || own.reduce((sum, { count }) => sum + count, 0) >= persistentCount;
		const isEnough = rule ? !rule.isRetried : lasting.test(reason.id);
		const counts =
			isFatal ||
			reading.isExcerpt ||
			rule?.outlastsStart === true ||
			((isEnough || isOften) && isRecent(messages, index));
		return counts ? [{ reason, rule, messages: own, isFatal }] : [];
	});
	return withoutRepeats(found.sort(byLikelihood));
}

export function isNoise(text: string): boolean {
	return noise.test(text);
}

function matchOne(
	{ text, level }: LogMessage,
	writer: Writer,
	texts: readonly string[],
	isExcerpt: boolean,
): Match | undefined {
	if (level === 'info' || (level !== 'fatal' && isNoise(text))) {
		return matchRule(text, writer, texts);
	}
	const match = matchMessage(text, writer, texts);
	return match && !match.rule && level !== 'fatal' && !isExcerpt && tolerated.test(match.reason.id) ? undefined : match;
}

function isOver({ rule, reason }: Match, messages: readonly LogMessage[], index: number): boolean {
	const message = messages[index];
	const later = messages.slice(index + 1).filter(({ program }) => program === message?.program);
	const restart = later.findIndex(({ phase }) => phase === 'start');
	if (rule?.outlastsStart ? restart >= 0 : message?.isBeforeStart) {
		return true;
	}
	// The next run ended with another error.
	if (restart >= 0 && message?.level === 'fatal' && later.slice(restart).some(({ level }) => level === 'fatal')) {
		return true;
	}
	if (rule?.isSoonAfterStart) {
		const started = messages.slice(0, index).findLast(({ phase }) => phase !== undefined)?.time;
		return started === undefined || message?.time === undefined || message.time - started > soonMs;
	}
	const endedBy = rule?.endedBy ?? (reason.target === 'api-server' ? apiServerWorks : undefined);
	return endedBy !== undefined && later.some(({ text }) => endedBy.test(text));
}

/** Whether the message at `index` is from the last minute, or without times, among the last ones. */
export function isRecent(messages: readonly LogMessage[], index: number): boolean {
	const [time, end] = [messages[index]?.time, messages.findLast(each => each.time !== undefined)?.time];
	if (time !== undefined && end !== undefined) {
		return end - time < recentMs;
	}
	// A program prints its usage or its stack after the reason.
	return (
		messages.slice(index).filter(({ text }) => !/^(?:\s|--?\w|goroutine |[^\s(]+\(.*\)$|\/)/.test(text)).length <=
		recentMessages
	);
}

/** What ended the program is first, unless it is a symptom. Then the lowest layer, in which a cause precedes a symptom. */
function byLikelihood(a: FoundReason, b: FoundReason): number {
	const [own, other] = [rankOf(a), rankOf(b)];
	return own.map((value, index) => value - (other[index] ?? 0)).find(difference => difference !== 0) ?? 0;
}

function rankOf({ reason, rule, isFatal }: FoundReason): number[] {
	return [
		Number(rule?.kind === 'vague'),
		Number(!isFatal || reason.isSymptom === true),
		layers.indexOf(reason.layer),
		Number(reason.isSymptom === true),
		Number(rule === undefined),
	];
}

/** One reason per rule and per target that does not respond; it takes over the lines of the others. */
function withoutRepeats(found: readonly FoundReason[]): FoundReason[] {
	const kept: FoundReason[] = [];
	for (const each of found) {
		const index = each.rule?.kind === 'vague' ? 0 : kept.findIndex(({ reason }) => repeats(each.reason, reason));
		const first = kept[index];
		if (first) {
			kept[index] = {
				...first,
				messages: [...first.messages, ...each.messages],
				isFatal: first.isFatal || each.isFatal,
			};
		} else {
			kept.push(each);
		}
	}
	return kept;
}

function repeats(reason: KeyedReason, first: KeyedReason): boolean {
	return (
		reason.id === first.id || reason.key === first.key || (reason.isSymptom === true && reason.target === first.target)
	);
}
