import { check, type Check } from '../engine/check.ts';
import type { LogDigest, LogGroup } from '../model/log-facts.ts';
import type { Outcome, Severity } from '../model/finding.ts';
import { t } from '../base/localize.ts';
import { wholeMessage } from '../base/whole-message.ts';
import { describeGroup } from './describe-group.ts';
import { nameOfLog } from './log-name.ts';
import { groupsWith, reasonsOf } from './log-reasons.ts';
import type { LogReason } from './reason.ts';
import { recoveredAt } from './recovery.ts';
import { ruleNamed, type CountingRule } from './rules/lookup.ts';
import type { Topic } from './rules/topic.ts';

/** Creates a check that reports the lines of its topic with their count and period. */
export function topicCheck({ id, title, remedy: usual, severity, remedyFor }: Topic): Check {
	const rule = { id, title, remedy: usual, severity };
	return check({
		...rule,
		needs: ['logs'],
		params: {},
		*run({ logs }) {
			for (const log of yield* readable(logs)) {
				for (const group of log.groups) {
					const row = ruleNamed(group.line);
					if (row && `log/${row.topic}` === rule.id && isReported(log, row, group, rule.severity)) {
						const remedy =
							remedyFor?.(log) ?? remedyOfReason(log, group) ?? (row.findingRemedy && t(row.findingRemedy));
						const severity = severityOf(row, group, rule.severity);
						const message = describeGroup(log, group);
						const subject = { kind: 'file', document: log.document } as const;
						const end = recoveredAt(log, group);
						yield end === undefined
							? { message, subject, severity, ...(remedy !== undefined && { remedy }) }
							: {
									message: `${message} ${t('It recovered at {0}.', new Date(end).toISOString())}`,
									subject,
									severity: severity === 'error' ? 'warning' : severity,
									remedy: t(
										'Nothing to repair now. To find out why it happened, read the logs of the other members for this period.',
									),
								};
					}
				}
			}
		},
	});
}

function isReported(
	log: LogDigest,
	{ often = 0, isOverWhenReady, severity }: CountingRule,
	{ count, isBeforeStart }: LogGroup,
	usual: Severity,
): boolean {
	// People paste only the few lines that worry them.
	const isExcerpt = (severity ?? usual) === 'error' && count * 2 >= log.lines;
	return (count >= often || isExcerpt) && !(isOverWhenReady && isBeforeStart);
}

/** The remedy of a check is for any program, or for etcd; that of a reason is for the program that wrote the line. */
function remedyOfReason(log: LogDigest, group: LogGroup): string | undefined {
	const found = reasonsOf(log).find(({ messages }) => groupsWith(log, messages.slice(-1)).includes(group));
	return log.program === 'etcd' ? undefined : found?.reason.steps[0]?.text;
}

/** Whether the check of its topic, or that for other errors, reports the group as a fault. */
export function isReportedElsewhere(log: LogDigest, group: LogGroup): boolean {
	const row = ruleNamed(group.line);
	return row ? row.topic !== 'normal' && isReported(log, row, group, 'warning') : group.isFatal === true;
}

export function failureMessage({ document }: LogDigest, { line }: LogReason): string {
	return t('{0}: “{1}”', nameOfLog(document), wholeMessage(line));
}

/** A line that ends a process is an error, unless a later process started successfully. */
function severityOf({ severity, topic }: CountingRule, group: LogGroup, usual: Severity): Severity {
	const isEnd = group.isFatal || topic === 'start-refused';
	return isEnd && group.isBeforeStart ? 'info' : group.isFatal ? 'error' : (severity ?? usual);
}

/** Logs with at least one recognized line; the others are unknown. */
export function* readable(logs: readonly LogDigest[]): Generator<Outcome, LogDigest[]> {
	for (const log of logs) {
		if (log.lines === 0) {
			yield { unknown: t('{0} is empty.', nameOfLog(log.document)), missing: ['logs'] };
		} else if (log.foreign >= log.lines) {
			yield {
				unknown: t('{0} contains no log lines of etcd or Kubernetes.', nameOfLog(log.document)),
				missing: ['logs'],
			};
		} else if (log.unread !== undefined) {
			yield { unknown: t('{0} was only partly read: {1}', nameOfLog(log.document), log.unread), missing: ['logs'] };
		}
	}
	return logs.filter(({ lines, foreign }) => foreign < lines);
}
