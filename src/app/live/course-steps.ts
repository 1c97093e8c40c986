import { formatBytes } from '../../base/bytes.ts';
import { t } from '../../base/localize.ts';
import { nameOf } from '../../etcd/analysis/names.ts';
import { sizesOf } from '../../etcd/analysis/space.ts';
import { findQuotaToSet, type ActionStep, type StepMember, type StepResult } from '../../model/action.ts';
import { hasExpired } from '../../model/certificate-age.ts';
import type { ProcessMemory, WatchedStep } from '../../model/course.ts';
import type { Facts } from '../../model/facts.ts';
import { sameUrl } from '../../model/members.ts';
import { answersOf, isAnswered } from '../../model/reply.ts';
import { isSameStep } from '../../report/page/cards.ts';
import {
	findLeader,
	findStatus,
	hasJoined,
	isCompactedTo,
	isListed,
	isObjectReady,
	isStopped,
	readAlarms,
} from './course-results.ts';

/** Of one card. The oldest go first. */
const maxWatched = 30;

/** A cluster at one time. */
export interface Look {
	readonly facts: Partial<Facts>;
	readonly processes: ReadonlyMap<string, ProcessMemory>;
	readonly at: number;
}

/** Whether one part of the result of a step is there; undefined if that cannot be seen now. */
type Answer = boolean | undefined;

/** Adds the newest steps of a card to those that it has shown, and ticks off each one whose result has appeared. */
export function followSteps(earlier: readonly WatchedStep[], newest: readonly ActionStep[], look: Look): WatchedStep[] {
	const watched: WatchedStep[] = earlier.map(each => ({ ...each, isListed: false, tickedIndex: undefined }));
	const places = new Map<number, number>();
	for (const [index, step] of newest.entries()) {
		if (listAnswers(step, look.at, look).length > 0) {
			const found = watched.findIndex((each, place) => !places.has(place) && isSameStep(each.step, step));
			const added = { step, shownAt: look.at, wasOpen: false, isListed: true };
			places.set(found < 0 ? watched.push(added) - 1 : found, index);
		}
	}
	const judged = watched.map((each, place) => judgeStep({ ...each, isListed: places.has(place) }, look));
	// The newest judgment decides what is left: its steps are ticked only in their order, and only while their result lasts.
	for (const [place, index] of places) {
		const each = judged[place];
		if (each?.doneAt === undefined || !hasLastingResult(each.step) || index === newest.length - 1) {
			break;
		}
		judged[place] = { ...each, tickedIndex: index };
	}
	return judged.slice(-maxWatched);
}

function judgeStep(watched: WatchedStep, look: Look): WatchedStep {
	const { step, shownAt, wasOpen, doneAt, isListed } = watched;
	const answers = listAnswers(step, shownAt, look);
	if (answers.includes(false)) {
		// A later step can undo the result of an earlier one, as a start does after a stop.
		return { ...watched, wasOpen: true, doneAt: isListed ? undefined : doneAt };
	}
	return doneAt === undefined && wasOpen && !answers.includes(undefined)
		? { ...watched, doneAt: look.at, note: describeOtherQuota(step, look) }
		: watched;
}

/** A restart, a defragmentation or a compaction can be needed again. */
function hasLastingResult({ kind, results = [] }: ActionStep): boolean {
	return kind !== 'restart' && results.every(result => result.kind !== 'defragmented' && result.kind !== 'compacted');
}

/** Empty for a step whose result cannot be seen, such as reading a log. */
function listAnswers(step: ActionStep, shownAt: number, look: Look): Answer[] {
	const { members = [], results = [] } = step;
	return [
		...members.flatMap(member => askMember(step, member, shownAt, look)),
		...results.map(result => askResult(result, members, shownAt, look)),
	];
}

function askMember(step: ActionStep, member: StepMember, shownAt: number, look: Look): Answer[] {
	const { kind, effect, repair, version, replaceFiles = [] } = step;
	const { facts } = look;
	if (replaceFiles.includes('--cert-file')) {
		return [isRenewed(member, shownAt, look)];
	}
	if (kind === 'stop') {
		return [isStopped(facts, member)];
	}
	if (kind === 'restart') {
		return [...askRestart(step, member, shownAt, look), ...askVersion(version, member, look), hasJoined(facts, member)];
	}
	if (kind === 'start' || kind === 'wait') {
		return [...askVersion(version, member, look), hasJoined(facts, member)];
	}
	return kind !== 'manual' && (effect === 'restores' || (kind === 'plan' && repair === 'replace'))
		? [hasJoined(facts, member, true)]
		: [];
}

/** A restart does not show that a flag was changed. Of all flags, a member reports only its quota and its client URLs. */
function askRestart(step: ActionStep, member: StepMember, shownAt: number, look: Look): Answer[] {
	const { setFlags = [], removeFlags = [] } = step;
	if (setFlags.length + removeFlags.length === 0) {
		return [(recall(member, look)?.restartedAt ?? 0) > shownAt];
	}
	return [...setFlags, ...removeFlags].map(flag => {
		const [name, value = ''] = flag.split('=');
		if (name === '--quota-backend-bytes' && value !== '') {
			return hasQuota(member, Number(value), shownAt, look);
		}
		const lists = name === '--advertise-client-urls' ? answersOf(look.facts.memberLists ?? []) : [];
		const listed = lists.flatMap(({ answer }) => answer.members).find(({ id }) => id === member.id);
		return listed?.clientUrls.some(url => sameUrl(url, value));
	});
}

/** Another quota than the proposed one counts if it was raised and the database fits. */
function hasQuota(member: StepMember, bytes: number, shownAt: number, look: Look): Answer {
	const { statuses = [], metrics = [] } = look.facts;
	const space = sizesOf({ statuses, metrics }).find(({ from }) => from === findStatus(look.facts, member));
	const wasRaised = (recall(member, look)?.quotaRaisedAt ?? 0) > shownAt;
	return space && (space.quotaBytes >= bytes || (wasRaised && !space.isFull));
}

function describeOtherQuota(step: ActionStep, look: Look): string | undefined {
	const asked = findQuotaToSet(step);
	const quotas = (step.members ?? []).flatMap(member => recall(member, look)?.quotaBytes ?? []);
	const other = asked === undefined ? undefined : quotas.find(bytes => bytes !== asked);
	return other === undefined ? undefined : t('The quota is now {0}.', formatBytes(other));
}

function askVersion(version: string | undefined, member: StepMember, { facts }: Look): Answer[] {
	const status = findStatus(facts, member);
	const runs = status && isAnswered(status) ? status.answer.version : undefined;
	return version === undefined ? [] : [runs?.startsWith(`${version}.`)];
}

function isRenewed(member: StepMember, shownAt: number, look: Look): Answer {
	const served = answersOf(look.facts.certificates ?? []).find(({ endpoint }) => sameUrl(endpoint, member.endpoint));
	const renewedAt = served && look.processes.get(nameOf(served))?.renewedAt;
	return served && (renewedAt ?? 0) > shownAt && !hasExpired(served.answer.chain[0], look.at);
}

function askResult({ kind, of = '' }: StepResult, members: readonly StepMember[], shownAt: number, look: Look): Answer {
	const { facts } = look;
	switch (kind) {
		case 'disarmed':
			return negate(readAlarms(facts)?.includes('NOSPACE'));
		case 'defragmented':
			return isDefragmented(members, shownAt, look);
		case 'compacted':
			return isCompactedTo(facts, Number(of));
		case 'leader': {
			const id = findLeader(facts)?.id;
			return id === undefined ? undefined : id === of;
		}
		case 'removed':
			return negate(isListed(facts, of));
		case 'listed':
			return isListed(facts, of);
		case 'ready':
			return isObjectReady(facts, of);
	}
}

/** A plan skips the members that have few free pages. */
function isDefragmented(members: readonly StepMember[], shownAt: number, look: Look): Answer {
	const hasShrunk = (member: StepMember) => (recall(member, look)?.shrunkAt ?? 0) > shownAt;
	const isDense = (member: StepMember) => {
		const status = findStatus(look.facts, member);
		return status && isAnswered(status) && status.answer.dbSizeInUseBytes > 0.9 * status.answer.dbSizeBytes;
	};
	return members.some(hasShrunk) && members.every(member => hasShrunk(member) || isDense(member));
}

function recall(member: StepMember, { facts, processes }: Look): ProcessMemory | undefined {
	const status = findStatus(facts, member);
	return processes.get(status ? nameOf(status) : member.name);
}

function negate(answer: Answer): Answer {
	return answer === undefined ? undefined : !answer;
}
