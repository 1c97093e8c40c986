import { finish } from '../../base/node/yielding.ts';
import { clusterChecks } from '../../kubernetes/checks/index.ts';
import { defaultSettings } from '../../engine/check.ts';
import type { Collected } from '../../engine/collect.ts';
import { diagnosing, findingsOf, type Report } from '../../engine/diagnose.ts';
import {
	eventFacts,
	eventReportOf,
	type EventReport,
	type EventReportOptions,
} from '../../kubernetes/events/report.ts';
import { eventsOf } from '../../kubernetes/events/events.ts';
import { eventsToJson } from '../../kubernetes/report/events-json.ts';
import { eventsToMarkdown } from '../../kubernetes/report/events-markdown.ts';
import { eventsToText } from '../../kubernetes/report/events-text.ts';
import { t } from '../../base/localize.ts';
import type { KubernetesHost } from './diagnose.ts';
import { factsOfOpen, needed, withCluster } from './facts-of.ts';
import { EventHistory } from './keep-events.ts';
import type { ClusterChoice } from '../../kubernetes/client/open-cluster.ts';

export interface EventOptions extends Pick<EventReportOptions, 'filter' | 'grouping'> {
	/** Also show stored events, and store the current ones. */
	readonly history: boolean;
}

/** The events of a cluster as rows. Without permission to list the owners of pods, events are grouped by pod. */
export function eventsOfCluster(
	choice: ClusterChoice,
	options: EventOptions,
	timeoutMs: number,
	host: KubernetesHost,
): Promise<EventReport> {
	return withCluster(choice, timeoutMs, host, async cluster => {
		const collected = await factsOfOpen(cluster, eventFacts, host);
		const facts = {
			...collected.facts,
			now: needed(collected, 'now'),
			kubeEvents: needed(collected, 'kubeEvents'),
		};
		const history = options.history ? await EventHistory.of(cluster, host.signal) : undefined;
		const kept = await history?.add(eventsOf(facts.kubeEvents.objects), facts.now);
		const judged = await runChecks(collected, facts.now, host.signal);
		const { filter, grouping } = options;
		const report = eventReportOf(facts, {
			cluster: cluster.context.name,
			findings: findingsOf(judged),
			...(filter && { filter }),
			...(grouping && { grouping }),
			...(kept && { kept }),
		});
		return {
			...report,
			notes: [...judged.notes, ...report.notes, ...(history?.notes() ?? []), ...ownerNotes(collected.gaps)],
		};
	});
}

/** Runs the checks whose facts were already read for the rows. */
async function runChecks({ facts }: Collected, takenAt: number, signal: AbortSignal): Promise<Report> {
	const able = clusterChecks.filter(check => check.needs.every(name => facts[name] !== undefined));
	const run = diagnosing(able, { facts, gaps: {} }, defaultSettings, { name: '', takenAt });
	return finish(run, signal, 1);
}

/** Without permission to list owners, related pods are in separate rows. */
function ownerNotes(gaps: Collected['gaps']): string[] {
	const reasons = [...new Set(eventFacts.flatMap(name => gaps[name] ?? []))];
	return reasons.length === 0
		? []
		: [t('The owners of some objects are unknown, so their events are not grouped. {0}', reasons.join(' '))];
}

export const eventFormats = {
	text: eventsToText,
	json: eventsToJson,
	markdown: eventsToMarkdown,
} as const satisfies Readonly<Record<string, (report: EventReport, quorum: string) => string>>;

export type EventFormat = keyof typeof eventFormats;
