import type { EventGroup } from './groups.ts';
import { severities, type Severity } from '../../model/finding.ts';
import { objectLabel } from '../../model/kubernetes.ts';

/** Criteria for rows; undefined ones match all. */
export interface EventFilter {
	readonly severity?: Severity;
	readonly namespace?: string;
	readonly reason?: string;
	readonly category?: string;
	readonly node?: string;
	/** `kind/name`, or a part of a name. */
	readonly object?: string;
	/** Part of the message, reason, or names; case-insensitive. */
	readonly text?: string;
	/** Earliest time of the last event, in milliseconds since 1970. */
	readonly since?: number;
}

/** Parses `severity:warning node:w-1 back-off`; words without a known key are text. */
export function eventFilterOf(text: string): EventFilter {
	const words = text.split(/\s+/).filter(word => word !== '');
	const named = words.flatMap(word => {
		const [, name = '', value = ''] = /^(severity|namespace|reason|category|node|object):(.+)$/.exec(word) ?? [];
		return name === '' || (name === 'severity' && !isSeverity(value)) ? [] : [[word, name, value] as const];
	});
	const rest = words.filter(word => !named.some(([each]) => each === word)).join(' ');
	return { ...Object.fromEntries(named.map(([, name, value]) => [name, value])), ...(rest !== '' && { text: rest }) };
}

function isSeverity(word: string): word is Severity {
	return severities.some(severity => severity === word);
}

export function filterEvents(groups: readonly EventGroup[], filter: EventFilter): EventGroup[] {
	return groups.filter(group => fits(group, filter));
}

function fits(group: EventGroup, filter: EventFilter): boolean {
	const { severity, namespace, reason, category, node, object, text, since } = filter;
	const names = [group.object, ...group.objects].flatMap(each =>
		each ? [objectLabel(each), `${each.kind}/${each.name}`] : [],
	);
	const words = [group.message, group.reason, group.source, ...names, ...group.nodes];
	const contains = (within: readonly string[], wanted: string) =>
		within.some(each => each.toLowerCase().includes(wanted.toLowerCase()));
	return (
		(severity === undefined || severities.indexOf(group.severity) <= severities.indexOf(severity)) &&
		(namespace === undefined || group.objects.some(each => each.namespace === namespace)) &&
		(reason === undefined || group.reason === reason) &&
		(category === undefined || group.category === category) &&
		(node === undefined || group.nodes.includes(node)) &&
		(object === undefined || contains(names, object)) &&
		(text === undefined || contains(words, text)) &&
		(since === undefined || group.last >= since)
	);
}
