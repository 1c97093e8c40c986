import { t } from '../../base/localize.ts';
import { formatRoughly } from '../../base/rough-duration.ts';
import { namesOf } from '../../base/name-list.ts';
import { utcTime } from '../../base/utc-time.ts';
import { showsHealth } from '../../logs/log-doubts.ts';
import { nameOfLog } from '../../logs/log-name.ts';
import { describeOpenError } from '../../logs/open-error.ts';
import type { LogDigest } from '../../model/log-facts.ts';
import { findError, incidentMs } from '../../saved/evidence/set-aside.ts';
import type { SetAsideLog } from '../../saved/evidence/weigh-logs.ts';
import type { Origin } from '../../saved/saved.ts';

/** A folder can have hundreds of old logs. */
const maxNotes = 3;

/** A note for each error that does not count, with the reason. `ended` are the outputs whose fault a later command has ended. */
export function describeSetAside(logs: readonly SetAsideLog[], ended: readonly Origin[]): string[] {
	const notes = logs.flatMap(log => describeLog(log)?.map(text => ({ text, file: log.digest.document })) ?? []);
	const more = notes.length > maxNotes + 1 ? notes.splice(maxNotes) : [];
	const files = namesOf([...new Set(more.map(({ file }) => nameOfLog(file)))]);
	return [
		...notes.map(({ text }) => text),
		...(more.length > 0 ? [t('Also set aside: the errors in {0}. To judge such a log, inspect it alone.', files)] : []),
		...(ended.length > 0 ? [t('Set aside, because a later command succeeded: {0}.', namesOf(ended.map(placeOf)))] : []),
	];
}

function placeOf({ file, line }: Origin): string {
	return `${nameOfLog(file)}:${line}`;
}

function describeLog({ digest, reason }: SetAsideLog): string[] | undefined {
	const name = nameOfLog(digest.document);
	const error = findError(digest);
	switch (reason.kind) {
		case 'too-old': {
			const { endedAt, newest } = reason;
			const age = formatRoughly(newest - endedAt);
			const when = t('Earlier incident: {0} ends at {1}, {2} before the newest input.', name, utcTime(endedAt), age);
			return [error ? `${when} ${describeOpenError(error)}` : when];
		}
		case 'other-cluster':
			return [t('Set aside: {0} is from cluster {1}, and the members are in {2}.', name, reason.own, reason.other)];
		case 'ready':
			return error && [describeReady(error, reason.name, reason.shownAt)];
	}
}

function describeReady(error: Origin, name: string | undefined, shownAt: Origin): string {
	return name === undefined
		? t('Set aside: the error at {0}, because the pods that can have logged it are ready.', placeOf(error))
		: t('Set aside: the error at {0}, because {1} is ready at {2}.', placeOf(error), name, placeOf(shownAt));
}

/** That an exit is old does not show that its program has run since. */
export function doubtOldExits(logs: readonly SetAsideLog[], kept: readonly LogDigest[]): string[] {
	return logs.flatMap(({ digest: { program, ending }, reason }) => {
		const isOldExit = reason.kind === 'too-old' && reason.newest - reason.endedAt > incidentMs && ending === 'error';
		const hasRun = kept.some(log => log.program === program && showsHealth(log));
		return isOldExit && program !== undefined && !hasRun
			? [t('No newer log shows whether {0} has run since its exit.', program)]
			: [];
	});
}

/** Output of etcdctl can have no date, and so be much newer than a log beside it. */
export function describeUndated(kept: readonly LogDigest[], today: number): string[] {
	return kept
		.filter(log => today - (log.last ?? today) > incidentMs && findError(log) !== undefined)
		.slice(0, 1)
		.map(({ document, last }) =>
			t(
				'{0} ends at {1}. If the output of etcdctl is much newer, this can be an earlier incident.',
				nameOfLog(document),
				utcTime(last),
			),
		);
}
