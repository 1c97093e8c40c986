import { check, type Check } from '../engine/check.ts';
import type { LogDigest, LogGroup } from '../model/log-facts.ts';
import type { Problem, Severity, Unknown } from '../model/finding.ts';
import { t } from '../base/localize.ts';
import type { Installation } from '../procedures/installation.ts';
import { joinRemedy, renderRemedy } from '../procedures/remedy.ts';
import { describeGroup } from './describe-group.ts';
import { nameOfLog } from './log-name.ts';
import { groupsWith, reasonsOf } from './log-reasons.ts';
import { hasStopped, recoveredAt } from './recovery.ts';
import { ruleNamed, type CountingRule } from './rules/lookup.ts';
import type { Topic } from './rules/topic.ts';
import { findTopic } from './rules/topics.ts';

/** These run etcd in their own process. */
const withEtcd: ReadonlySet<string | undefined> = new Set(['etcd', 'k3s', 'rke2', 'K3s/RKE2']);

/** Creates a check that reports the lines of its topic with their count and period. */
export function topicCheck(topic: Topic): Check {
	const { id, title, remedy, severity, isOfAnyProgram } = topic;
	return check({
		id,
		title,
		remedy,
		severity,
		needs: ['logs'],
		*run({ logs }, _params, at) {
			const read = yield* readable(logs);
			const problems = read.flatMap(log => log.groups.flatMap(group => findProblem(topic, log, group, at) ?? []));
			yield* problems;
			if (problems.length === 0 && !isOfAnyProgram && read.length > 0 && !read.some(isOfEtcd)) {
				yield read.some(({ program }) => program === undefined)
					? { unknown: t('It is not known which program wrote the text.'), missing: ['logs'] }
					: { notApplicable: t('The text is not a log of etcd.') };
			}
		},
	});
}

function isOfEtcd({ program, tail = [] }: LogDigest): boolean {
	return withEtcd.has(program) || tail.some(message => withEtcd.has(message.program));
}

function findProblem(topic: Topic, log: LogDigest, group: LogGroup, at: Installation): Problem | undefined {
	const rule = ruleNamed(group.line);
	if (!rule || findTopic(rule.topic) !== topic || !isReported(log, rule, group, topic.severity)) {
		return undefined;
	}
	if (topic.isHarmless?.(log, group)) {
		return undefined;
	}
	const problem = reportGroup(log, group);
	const severity = severityOf(rule, group, topic.severity);
	const end = recoveredAt(log, group);
	if (end !== undefined) {
		return {
			...problem,
			message: `${problem.message} ${t('It recovered at {0}.', new Date(end).toISOString())}`,
			severity: severity === 'error' ? 'warning' : severity,
			hasEnded: true,
			remedy: t(
				'Nothing to repair now. To find out why it happened, read the logs of the other members for this period.',
			),
		};
	}
	// A client logs a passing fault of etcd for as long as it lasts.
	const isRepeated = topic.isRepeated ?? (topic.isTransient && log.isRunning && !isOfEtcd(log));
	if (isRepeated && !group.isFatal && hasStopped(log, group) && !hasReason(log, group)) {
		return {
			...problem,
			message: `${problem.message} ${t('The error does not recur later in the log.')}`,
			severity: 'info',
			hasEnded: true,
			remedy: t('Nothing to repair now.'),
		};
	}
	const remedy =
		topic.remedyFor?.(log, at) ??
		remedyOfReason(log, group, at) ??
		(rule.findingRemedy && renderRemedy(rule.findingRemedy, at));
	return { ...problem, severity, ...(remedy !== undefined && { remedy }) };
}

/** A problem for the lines of one group. */
export function reportGroup(log: LogDigest, group: LogGroup): Problem {
	return {
		message: describeGroup(log, group),
		subject: { kind: 'file', document: log.document },
		data: { line: group.line },
	};
}

function isReported(
	log: LogDigest,
	{ often = 0, countsInExcerpt, isOverWhenReady, severity }: CountingRule,
	{ count, isBeforeStart }: LogGroup,
	usual: Severity,
): boolean {
	// People paste only the few lines that worry them.
	const isExcerpt =
		(countsInExcerpt ?? (severity ?? usual) === 'error') && count * 2 >= Math.max(log.lines, log.tail?.length ?? 0);
	return (count >= often || isExcerpt) && !(isOverWhenReady && isBeforeStart);
}

/** The remedy of a check is for any program, or for etcd; that of a reason is for the program that wrote the line. */
function remedyOfReason(log: LogDigest, group: LogGroup, at: Installation): string | undefined {
	const found = reasonsOf(log).find(({ messages }) => groupsWith(log, messages.slice(-1)).includes(group));
	return log.program === 'etcd' || !found ? undefined : joinRemedy(found.reason.steps(at), at) || undefined;
}

function hasReason(log: LogDigest, group: LogGroup): boolean {
	return reasonsOf(log).some(({ messages }) => groupsWith(log, messages).includes(group));
}

/** Whether the check of its topic, or that for other errors, reports the group as a fault. */
export function isReportedElsewhere(log: LogDigest, group: LogGroup): boolean {
	const row = ruleNamed(group.line);
	return row ? row.topic !== 'normal' && isReported(log, row, group, 'warning') : group.isFatal === true;
}

/** A line that ends a process is an error, unless a later process started successfully. */
function severityOf({ severity, topic }: CountingRule, group: LogGroup, usual: Severity): Severity {
	const isEnd = group.isFatal || topic === 'start-refused';
	return isEnd && group.isBeforeStart ? 'info' : group.isFatal ? 'error' : (severity ?? usual);
}

/** Logs with at least one recognized line; the others are unknown. */
export function* readable(logs: readonly LogDigest[]): Generator<Unknown, LogDigest[]> {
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
