import { t } from '../../base/localize.ts';
import { findingsOf, type Report } from '../../engine/diagnose.ts';
import { newestOf, sampleValue } from '../../etcd/analysis/counters.ts';
import { containerStatusesOf } from '../../kubernetes/analysis/pods.ts';
import { eventsOf } from '../../kubernetes/events/events.ts';
import { groupEvents } from '../../kubernetes/events/groups.ts';
import type { Facts } from '../../model/facts.ts';
import type { Severity } from '../../model/finding.ts';
import { objectLabel as labelOfObject, referenceOf } from '../../model/kubernetes.ts';
import { answersOf } from '../../model/reply.ts';
import type { TimelineEntry } from '../../report/page/timeline-page.ts';
import { subjectName } from '../../report/subject.ts';
import { logChecks } from '../../logs/checks/index.ts';
import { parseLogLine, type LogLevel } from '../../logs/log-line.ts';
import { nameOfRule, recognizeLogLine, type CountingRule } from '../../logs/rules/lookup.ts';

/** Findings, restarts, log lines and events of a recorded run. */
export function timelineOf(facts: Partial<Facts>, report: Report): TimelineEntry[] {
	const { podLogs = [], logTails = [] } = facts;
	return [
		...findingsOf(report).map(({ severity, subject, message, remedy }) => ({
			...{ at: report.takenAt, count: 1, kind: 'finding' as const, severity },
			...{ source: subjectName(subject), text: message, note: remedy },
		})),
		...restartsOf(facts),
		...podLogs.flatMap(({ pod, lines }) => logEntries(pod, lines)),
		...logTails.flatMap(({ document, lines }) => logEntries(document, lines)),
		...eventEntries(facts),
	];
}

function restartsOf({ metrics = [], pods }: Partial<Facts>): TimelineEntry[] {
	const starts = answersOf(metrics).flatMap(reply => {
		const seconds = sampleValue(newestOf(reply), 'process_start_time_seconds');
		return seconds === undefined
			? []
			: [restart(seconds * 1000, reply.memberName || reply.endpoint, t('etcd started'), 'info')];
	});
	const ends = (pods?.objects ?? []).flatMap(pod =>
		containerStatusesOf(pod).flatMap(({ name, ended }) => {
			const at = Date.parse(ended?.finishedAt ?? '');
			const text = t('container {0} ended: {1}, exit code {2}', name, ended?.reason ?? '', ended?.exitCode ?? '?');
			return Number.isNaN(at)
				? []
				: [restart(at, labelOfObject(referenceOf(pod)), text, ended?.exitCode === 0 ? 'info' : 'warning')];
		}),
	);
	return [...starts, ...ends];
}

function restart(at: number, source: string, text: string, severity: Severity): TimelineEntry {
	return { at, count: 1, kind: 'restart', severity, source, text };
}

function eventEntries({ kubeEvents }: Partial<Facts>): TimelineEntry[] {
	return groupEvents(eventsOf(kubeEvents?.objects ?? []), { objects: new Map() }, 'object').map(group => ({
		...{ at: group.first, until: group.last, count: group.count, kind: 'event' as const, severity: group.severity },
		...{ source: group.object ? labelOfObject(group.object) : group.source, text: `${group.reason}: ${group.message}` },
	}));
}

const checksById = new Map<string, (typeof logChecks)[number]>(logChecks.map(check => [check.id, check]));
/** Equal lines with a shorter pause between them are one entry. */
const pauseMs = 60_000;

/** Lines that are in the table of log lines, and other warnings and errors. */
function logEntries(source: string, lines: readonly string[]): TimelineEntry[] {
	/** Index of the latest entry of each kind of line. */
	const latest = new Map<string, number>();
	const entries: TimelineEntry[] = [];
	for (const text of lines) {
		const line = parseLogLine(text);
		const error = line?.fields['error'];
		const reason = typeof error === 'string' ? error : undefined;
		const row = line && recognizeLogLine(line.msg, reason);
		const severity = line && severityOf(line.level, row);
		if (line?.time === undefined || severity === undefined) {
			continue;
		}
		const key = row ? nameOfRule(row) : line.msg;
		const index = latest.get(key) ?? -1;
		const before = entries[index];
		if (before && line.time - (before.until ?? before.at) < pauseMs) {
			entries[index] = { ...before, until: line.time, count: before.count + 1 };
			continue;
		}
		const check = row && checksById.get(`log/${row.topic}`);
		latest.set(key, entries.length);
		entries.push({
			...{ at: line.time, count: 1, kind: 'log', severity, source },
			text: reason === undefined ? line.msg : `${line.msg}: ${reason}`,
			...(check && { note: t(check.title) }),
		});
	}
	return entries;
}

function severityOf(level: LogLevel, row: CountingRule | undefined): Severity | undefined {
	if (row?.topic === 'normal') {
		return row.phase ? 'info' : undefined;
	}
	if (level === 'error' || level === 'panic' || level === 'fatal') {
		return 'error';
	}
	return level === 'warn' ? 'warning' : row && 'info';
}
