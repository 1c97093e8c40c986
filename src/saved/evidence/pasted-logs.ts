import { brokenOn } from '../../host/analysis/condition.ts';
import { agentOf, type Machine } from '../../host/analysis/machine.ts';
import { findOngoingErrors } from '../../host/analysis/ongoing-errors.ts';
import type { FoundReason } from '../../logs/find-reasons.ts';
import { digestLines, newLogTally } from '../../logs/log-of.ts';
import { excerptLines, reasonsOf } from '../../logs/log-reasons.ts';
import { shortText } from '../../logs/log-tally.ts';
import { programOfLines } from '../../logs/programs.ts';
import { findRecurringErrors } from '../../logs/recurring-errors.ts';
import type { Facts } from '../../model/facts.ts';
import type { LogDigest } from '../../model/log-facts.ts';
import type { Saved } from '../saved.ts';
import { forEachLine } from './log-tail.ts';
import { dateLog, type DatedLog } from './saved-components.ts';
import { componentOfOwner, scanLog } from './scan-log.ts';
import {
	canBeCause,
	canBeOfApplication,
	findBroken,
	findCrashedPod,
	isPastEvent,
	showsOnlyWorkingApplications,
} from './unowned-logs.ts';

/** A text whose last line is older is history. Quorum default. */
const recentMs = 600_000;
/** Someone has tried a name. */
const triedName =
	/^Error from server \((?:NotFound|BadRequest)\)|^error: the server doesn't have a resource type|^No resources found/;

interface Pasted {
	readonly digests: readonly LogDigest[];
	/** The last error in a transcript that no rule knows. */
	readonly otherError: string | undefined;
	/** The files with a fault that other facts refute, or that is older than they are. */
	readonly refuted: readonly string[];
	/** The recent logs whose errors are no reason for anything that fails. */
	readonly unrelated: readonly LogDigest[];
}

/** Summarizes texts without an owner for the rules of logs. Beside other facts, only those count that show why something fails now. */
export async function digestPasted(
	saved: Saved,
	facts: Partial<Facts>,
	{ now, hasOtherFacts }: { readonly now: number; readonly hasOtherFacts: boolean },
	signal: AbortSignal,
): Promise<Pasted> {
	const digests: LogDigest[] = [];
	const refuted: string[] = [];
	const unrelated: LogDigest[] = [];
	const isUnrefuted = showsOnlyWorkingApplications(facts);
	let otherError: string | undefined;
	const broken = findBroken(facts, saved);
	const transcripts = new Set(saved.objects.map(({ origin }) => origin.file));
	// A remark can repeat the state of a pod, which the objects show better.
	const addsToPods = ({ rule }: FoundReason): boolean =>
		broken.pods.length === 0 || rule?.kind !== 'vague' || rule.layer !== 'workloads';
	for (const log of saved.logs.filter(({ owner }) => Object.keys(owner).length === 0)) {
		const held: string[] = [];
		const tally = newLogTally();
		let count = 0;
		await forEachLine(log, signal, (text, number) => {
			const line = hasOtherFacts && (triedName.test(text) || isPastEvent(text, facts)) ? '' : text;
			if (line.trim() !== '') {
				tally.add(line, number);
				count++;
			}
			if (count <= shortText) {
				held.push(line);
			}
		});
		const { file, line } = log.origin;
		// Only a short text can be quoted or wrapped.
		const read =
			count <= shortText ? digestLines([...Array<string>(line - 1).fill(''), ...held], file) : tally.digest(file);
		// A log can follow the output of kubectl without a prompt of its own.
		const program = read.program === 'kubectl' ? programOfLines(held) : read.program;
		const pod = log.writer ?? (read.ending === 'error' && program ? findCrashedPod(program, broken) : undefined);
		const digest = { ...read, ...(pod !== undefined && { pod }) };
		// In a transcript, a text without times is the answer of a command.
		const isAsked =
			transcripts.has(file) &&
			(log.writer !== undefined || digest.last === undefined || program === 'kubectl' || !facts.pods);
		const isChosen = isAsked || broken.pods.some(({ metadata }) => metadata.name === pod?.split('/').at(-1));
		const isRecent = now - (digest.last ?? now) < recentMs;
		// No other cause would quote the end of a pod that the objects do not show.
		const isLoneEnd = log.writer !== undefined && digest.ending === 'error' && broken.pods.length === 0;
		const isOwnFile = !transcripts.has(file);
		const hasFault = (): boolean =>
			isLoneEnd ||
			reasonsOf(digest).some(addsToPods) ||
			(isOwnFile && digest.ending === 'error' && isComponent(program));
		const isCurrent = (): boolean =>
			isRecent &&
			((isUnrefuted && isOwnFile && !canBeOfApplication(digest)) ||
				(hasFault() && canBeCause(digest, facts, broken, isChosen)));
		if (count > 0 && (!hasOtherFacts || isCurrent())) {
			digests.push(digest);
		} else if (isOwnFile && hasFault()) {
			refuted.push(file);
		} else if (isOwnFile && isRecent && digest.lastErrors?.length) {
			unrelated.push(digest);
		}
		if (isAsked && isRecent && reasonsOf(digest).length === 0) {
			otherError = digest.lastErrors?.at(-1)?.text ?? otherError;
		}
	}
	return { digests, otherError, refuted, unrelated };
}

function isComponent(program: string | undefined): boolean {
	return program !== undefined && program !== 'kubectl';
}

/** A network plugin is installed, and a pod starts, within this time. Quorum default. */
const lastingMs = 120_000;

/**
 * In place of objects: the lines of running components that the checks of hosts do not judge. `mayBeChosen`: a short log can
 * be an excerpt, in which a single error counts.
 */
export function digestRunning(machines: readonly Machine[], mayBeChosen: boolean): LogDigest[] {
	const isAnyBroken = machines.some(({ state }) => brokenOn(state).length > 0);
	return (isAnyBroken ? [] : machines).flatMap(({ state }) =>
		state.components.flatMap(one => {
			const { component: program, log } = one;
			const { lines = [], origin } = log ?? {};
			if (!origin || findOngoingErrors(one, state).some(({ weight }) => weight === 'access' || weight === 'fault')) {
				return [];
			}
			const isExcerpt = mayBeChosen && lines.length <= excerptLines && origin.lines[0] !== 1;
			const isAgent = one === agentOf(state);
			const isWhole = isExcerpt || (isAgent && lacksApiServer(lines, program, state.now));
			const indexes = isWhole ? [...lines.keys()] : isAgent ? findPodErrors(lines, program, state.now) : [];
			return digestSome({ file: origin.file, lines, numbers: origin.lines }, indexes, program);
		}),
	);
}

/** The node does not work then. Its kubelet can say why, as for a static pod that was never started, and so has no log. */
function lacksApiServer(lines: readonly string[], program: string, now: number): boolean {
	return findRecurringErrors(lines, { program, now }).some(
		({ reason }) => reason?.isSymptom && reason.target === 'api-server',
	);
}

/** A node is ready although its pods fail. So if no pod was saved, the log of its kubelet is all that shows them. */
export async function digestPodErrors({ logs }: Saved, now: number, signal: AbortSignal): Promise<LogDigest[]> {
	const digests: LogDigest[] = [];
	for (const log of logs.filter(({ owner }) => componentOfOwner(owner) === 'kubelet')) {
		for (const { file, tail, firstLine } of await scanLog(log, signal)) {
			const dated = dateLog(file, tail, firstLine, now);
			const known = digestSome(dated, findPodErrors(dated.lines, 'kubelet', now), 'kubelet');
			digests.push(...(known.length > 0 ? known : digestCrashLoop(dated, now)));
		}
	}
	return digests;
}

/** The kubelet logs the state that kubectl would show, so the rules for kubectl read it. */
function digestCrashLoop({ file, lines, numbers }: DatedLog, now: number): LogDigest[] {
	const loop = findRecurringErrors(lines, { program: 'kubelet', now }).find(
		({ line, first = 0, last = 0 }) => line.includes('CrashLoopBackOff') && last - first >= lastingMs,
	);
	return loop
		? digestSome({ file, lines: [loop.line], numbers: numbers.slice(loop.lineNumber - 1) }, [0], 'kubectl')
		: [];
}

/** Empty unless the lines with these indexes show a reason. */
function digestSome(
	{ file, lines, numbers }: Pick<DatedLog, 'file' | 'lines' | 'numbers'>,
	indexes: readonly number[],
	program: string,
): LogDigest[] {
	const tally = newLogTally();
	indexes.forEach(index => tally.add(lines[index] ?? '', numbers[index]));
	const digest = { ...tally.digest(file), program, lines: indexes.length, foreign: 0 };
	return reasonsOf(digest).length > 0 ? [digest] : [];
}

/** The indexes of the last lines in which a kubelet keeps saying why pods cannot start. */
function findPodErrors(lines: readonly string[], program: string, now: number): number[] {
	return findRecurringErrors(lines, { program, now })
		.filter(
			({ layer, reason, first = 0, last = 0 }) =>
				layer === 'workloads' && reason && !reason.isInferred && last - first >= lastingMs,
		)
		.map(({ lineNumber }) => lineNumber - 1)
		.sort((a, b) => a - b);
}
