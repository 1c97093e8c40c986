import { wholeMessage } from '../../base/whole-message.ts';
import { t } from '../../base/localize.ts';
import type { Proposed } from '../../engine/candidate.ts';
import { manualCause } from '../../engine/cause.ts';
import { manual, type ManualStep } from '../../model/action.ts';
import type { LogDigest, LogGroup } from '../../model/log-facts.ts';
import { currentGroups, textsOf } from '../../logs/log-reasons.ts';
import { findWriter } from '../../logs/log-writer.ts';
import { isNoise } from '../../logs/noise.ts';
import { nameWriter } from '../../logs/peers/member-names.ts';
import { readDeath } from '../../logs/process-death.ts';
import { ownLayerOf } from '../../logs/reason.ts';
import { askForWholeLines } from '../../logs/records/cut-lines.ts';
import { isCutLine } from '../../logs/records/cut-mark.ts';
import { findingsIn, joinLogs } from '../../logs/log-findings.ts';
import { warnOfEmptyStart } from '../../logs/empty-start.ts';
import { describeDeath } from './describe-death.ts';
import { withEffectsOfExit } from './stopped-members.ts';

/** What a program adds before the error that stopped it. */
const wrappers = /^(?:[^:"]*\b(?:failed|starting|preparing|command|exited|error)\b[^:"]*: )+/i;

/** The few words of a system error, such as "operation not supported", need their context. */
function withoutWrappers(text: string): string {
	const inner = text.replace(wrappers, '');
	return /^(?:operation not \w+|invalid argument|file exists|no such [\w ]+|exit status \d+|EOF|<nil>|context (?:deadline exceeded|canceled)|permission denied|cannot allocate memory)$/i.test(
		inner,
	)
		? text
		: inner;
}

/** A log ends with a fatal error that no rule explains, or with the report that its process has died. */
export default manualCause({
	id: 'log/process-ended',
	title: 'Exited with an error',
	needs: ['logs'],
	explains: ['log/start-refused', 'log/other-errors', 'etcd/member-unreachable'],
	uses: ['statuses', 'memberLists'],
	isFallback: true,
	*find(facts, findings) {
		for (const log of facts.logs) {
			const last = currentGroups(log)
				// A server recovers from a panic in a request.
				.filter(({ isFatal, line }) => isFatal && !line.startsWith('Observed a panic'))
				.sort((a, b) => findLastPlace(log, a) - findLastPlace(log, b))
				.at(-1);
			const own = findingsIn(log, findings);
			if (last && own[0]) {
				const writer = findWriter(log);
				const text = textsOf(last).at(-1) ?? last.line;
				const name = writer.program === undefined ? (writer.name ?? t('the process')) : nameWriter(log, facts);
				const death = readDeath(text);
				const died = death && describeDeath(name, death);
				const advice = died?.advice ?? (isCutLine(text) ? askForWholeLines() : own[0].remedy);
				const proposed: Proposed<ManualStep> = {
					about: writer.program ?? writer.name,
					because: died?.because ?? t('{0} stopped: {1}', name, wholeMessage(withoutWrappers(text)).replace(/\.$/, '')),
					evidence: [text, ...(died ? quoteErrorBefore(log, text) : [])],
					action: warnOfEmptyStart(text, [manual(advice)]),
					impact: 'redundancy',
					layer: ownLayerOf(log.program),
					explains: own,
				};
				const whole = withEffectsOfExit(proposed, log, facts, findings);
				yield { ...whole, sameFault: joinLogs([writer, text], log, whole) };
			}
		}
	},
});

function quoteErrorBefore({ lastErrors = [] }: LogDigest, end: string): string[] {
	const error = lastErrors.findLast(({ text }) => text !== end && !isNoise(text));
	return error ? [t('The last error before it: {0}', wholeMessage(error.text))] : [];
}

/** The messages are in the order of time, and the lines of a text need not be. */
function findLastPlace({ tail }: LogDigest, { line, lineNumber }: LogGroup): number {
	return tail?.findLastIndex(({ group }) => group === line) ?? lineNumber;
}
