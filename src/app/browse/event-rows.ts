import { t } from '../../base/localize.ts';
import { finish } from '../../base/node/yielding.ts';
import { withoutSecretsIn } from '../../base/secrets.ts';
import { formatAgo } from '../../base/rough-duration.ts';
import { ageInMinutes } from '../../base/short-age.ts';
import { lookUp } from '../../kubernetes/analysis/lookup.ts';
import type { EventLink } from '../../kubernetes/events/correlation.ts';
import { eventFilterOf } from '../../kubernetes/events/filter.ts';
import type { EventGroup } from '../../kubernetes/events/groups.ts';
import type { KeptEvent } from '../../kubernetes/events/history.ts';
import { meaningOfReason } from '../../kubernetes/events/reasons.ts';
import { reportingEvents, type EventReport } from '../../kubernetes/events/report.ts';
import { objectLabel, textOf, type KubeObject } from '../../model/kubernetes.ts';
import { joinWords, makeNoteRow, pageRows, type Row } from './rows.ts';
import type { Seen } from './seen.ts';

export interface ShownEvents extends Pick<EventReport, 'groups' | 'links'> {
	/** As the user typed it. If it is empty, the groups are the warnings. */
	readonly filter: string;
}

/** Groups the current events and those that the API server has deleted. Yields, because there can be thousands. */
export async function groupShownEvents(
	{ facts, problems }: Seen,
	filter: string,
	kept: readonly KeptEvent[],
	now: number,
): Promise<ShownEvents> {
	const objects = (facts.kubeEvents?.objects ?? []).filter(event => filter !== '' || isWarning(event));
	const pods = objects.flatMap(event => {
		const [kind, namespace, name = ''] = ['kind', 'namespace', 'name'].map(key => textOf(event, 'involvedObject', key));
		return (kind === 'Pod' && lookUp(facts, { kind, namespace, name })) || [];
	});
	const { groups, links } = await finish(
		reportingEvents(
			{ now, kubeEvents: { served: true, objects }, pods: { served: true, objects: pods } },
			{ cluster: '', findings: problems, kept, filter: eventFilterOf(filter || 'severity:warning') },
		),
	);
	return { groups, links, filter };
}

function isWarning(event: KubeObject): boolean {
	return meaningOfReason(textOf(event, 'reason') ?? '', textOf(event, 'type') ?? '').severity !== 'info';
}

/** It has no mark: events are the past, and most healthy clusters have some warnings. `notes` say what is missing. */
export function makeEventSection(events: ShownEvents, notes: readonly string[], now: number): Row | undefined {
	const { groups, links, filter } = events;
	if (groups.length === 0 && filter === '' && notes.length === 0) {
		return undefined;
	}
	const listRows = () => [
		...notes.map((note, index) => makeNoteRow(String(index), note)),
		...pageRows(groups, group => makeEventRow(group, links.get(group.key) ?? [], now)),
	];
	return {
		id: 'events',
		label: filter === '' ? t('Warning events') : t('Events'),
		description: joinWords(String(groups.length), filter),
		icon: filter === '' ? 'bell' : 'filter',
		children: groups.length + notes.length > 0 ? listRows : undefined,
	};
}

function makeEventRow(group: EventGroup, links: readonly EventLink[], now: number): Row {
	const about = group.object ?? group.objects[0];
	const ages = [...new Set([group.first, group.last].map(at => formatAgo(now - at)))];
	const count = `${group.isLowerBound ? '≥' : '×'}${group.count}`;
	return {
		id: group.key,
		label: about?.name ?? group.reason,
		description: joinWords(about && group.reason, count, ageInMinutes(now - group.last)),
		details: [
			withoutSecretsIn(group.message),
			joinWords(about && objectLabel(about), ...group.nodes, ages.join(' – ')),
		],
		// Gray, because an event is the past. Only a finding says that something fails now.
		icon: group.severity,
		object: about,
		children: links.map(({ words, finding, cause }, index) => ({
			id: String(index),
			label: finding ? finding.message : `${cause?.reason ?? ''} ${cause?.label ?? ''}`,
			description: words,
			icon: 'link',
		})),
	};
}
