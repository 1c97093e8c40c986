import { leadSources } from '../../app/leads/sources/index.ts';
import { withoutSecretsIn } from '../../base/secrets.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import { endWords } from '../../kubernetes/analysis/endings.ts';
import { containerStatusesOf } from '../../kubernetes/analysis/pods.ts';
import { eventsOf } from '../../kubernetes/events/events.ts';
import type { Facts } from '../../model/facts.ts';
import { objectLabel, referenceOf } from '../../model/kubernetes.ts';
import type { Answer } from '../bounded.ts';
import { contains, formatTime, readLists } from '../evidence.ts';
import type { Evidence } from '../tool.ts';

const maxEntries = 100;

export async function answerEvents(evidence: Evidence, part: string | undefined, signal: AbortSignal): Promise<Answer> {
	const { facts, missing } = await readLists(evidence, ['kubeEvents'], signal);
	const events = eventsOf(facts.kubeEvents?.objects ?? [])
		.toSorted((a, b) => Number(b.type === 'Warning') - Number(a.type === 'Warning') || b.last - a.last)
		.map(({ object, type, reason, message, count, first, last }) => ({
			object: objectLabel(object),
			type,
			reason,
			message: withoutSecretsIn(message),
			count,
			first: formatTime(first),
			last: formatTime(last),
		}))
		.filter(({ object, reason, message }) => contains(`${object} ${reason} ${message}`, part));
	return { now: formatTime(facts.now), count: events.length, events: events.slice(0, maxEntries), missing };
}

const timedLists = [
	'namespaces',
	'nodes',
	'pods',
	'kubeEvents',
	'deployments',
	'daemonSets',
	'configMapNames',
	'clusterRoles',
	'clusterRoleBindings',
	'validatingWebhookConfigurations',
	'mutatingWebhookConfigurations',
] as const;

export async function answerTimeline(evidence: Evidence, signal: AbortSignal): Promise<Answer> {
	const { facts, missing } = await readLists(evidence, evidence.objects ? timedLists : [], signal);
	const changes = leadSources
		.flatMap(source => source.listChanges(facts, []))
		.map(({ at, ...change }) => ({
			at,
			text: [`${change.kind}:`, change.name, change.node && `on ${change.node}`, change.by && `by ${change.by}`]
				.filter(Boolean)
				.join(' '),
		}));
	const newestFirst = (entries: readonly Entry[]): Entry[] =>
		entries.filter(({ at }) => at > 0).sort((a, b) => b.at - a.at);
	// A storm of symptoms must not push out the change before it.
	const parts = [[...changes, ...(evidence.timeline ?? [])], listSymptoms(facts)].map(newestFirst);
	const shown = newestFirst(parts.flatMap(entries => entries.slice(0, maxEntries / 2)));
	const timeline = shown.map(({ at, text }) => `${formatTime(at)} ${wholeMessage(withoutSecretsIn(text), 300)}`);
	return { now: formatTime(facts.now), count: parts.flat().length, timeline, missing };
}

interface Entry {
	readonly at: number;
	readonly text: string;
}

function listSymptoms(facts: Partial<Facts>): Entry[] {
	const warnings = eventsOf(facts.kubeEvents?.objects ?? []).filter(({ type }) => type === 'Warning');
	const errors = leadSources.flatMap(source => source.listAnomalies?.(facts) ?? []);
	const ends = (facts.pods?.objects ?? []).flatMap(pod =>
		containerStatusesOf(pod).flatMap(({ name, ended, restarts }) =>
			ended && restarts > 0
				? [
						{
							at: Date.parse(ended.finishedAt ?? ''),
							text: `end: ${objectLabel(referenceOf(pod))} ${name}: ${endWords(ended)}`,
						},
					]
				: [],
		),
	);
	return [
		...ends,
		...warnings.map(({ first, object, reason, message }) => ({
			at: first,
			text: `warning: ${objectLabel(object)} ${reason}: ${message}`,
		})),
		...errors.map(({ first = 0, component, node = '', line }) => ({
			at: first,
			text: `error: ${component} ${node}: ${line}`,
		})),
	];
}
