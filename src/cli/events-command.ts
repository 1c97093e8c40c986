import { Command, InvalidArgumentError, Option } from 'commander';
import type { EventFormat } from '../app/kubernetes/events.ts';
import { parseDuration } from '../base/duration.ts';
import { eventGroupings, type EventGrouping } from '../kubernetes/events/groups.ts';
import { eventCategories } from '../kubernetes/events/reasons.ts';
import { severities, type Severity } from '../model/finding.ts';
import { t } from '../base/localize.ts';
import {
	choiceOf,
	kubernetesHost,
	withKubeconfig,
	withKubernetesFlags,
	type KubernetesFlags,
} from './kubernetes-flags.ts';
import { version } from './product.ts';
import { uninterrupted } from './terminal.ts';
import { print } from './print.ts';

interface EventFlags extends KubernetesFlags {
	readonly severity?: Severity;
	readonly namespace?: string;
	readonly reason?: string;
	readonly category?: string;
	readonly node?: string;
	readonly object?: string;
	readonly text?: string;
	readonly since?: number;
	readonly by: EventGrouping;
	readonly history: boolean;
	readonly format: EventFormat;
	readonly failOn: Severity | 'never';
}

export function eventsCommand(exit: (code: number) => void): Command {
	const command = new Command('events').description(t('Show the events of a Kubernetes cluster, grouped'));
	return withKubernetesFlags(command)
		.addOption(
			new Option('--severity <severity>', t('show only events of this severity or higher')).choices(severities),
		)
		.option('--namespace <name>', t('show only events in this namespace'))
		.option('--reason <reason>', t('show only events with this reason'))
		.addOption(new Option('--category <category>', t('show only events of this category')).choices(eventCategories))
		.option('--node <name>', t('show only events on this node'))
		.option('--object <name>', t('show only events for this object: kind/name or part of a name'))
		.option('--text <text>', t('show only events that contain this text'))
		.option('--since <duration>', t('show only events last seen within this duration'), since)
		.addOption(new Option('--by <what>', t('how events are grouped')).choices(eventGroupings).default('owner'))
		.option(
			'--history',
			t('include events that earlier runs stored on this machine, and store the current events for one week'),
			false,
		)
		.addOption(
			new Option('--format <format>', t('report format')).choices(['text', 'json', 'markdown']).default('text'),
		)
		.addOption(
			new Option('--fail-on <severity>', t('exit with code 1 if there are problems of this severity or higher'))
				.choices(['error', 'warning', 'never'])
				.default('never'),
		)
		.action(async (flags: EventFlags) => exit(await showEvents(await withKubeconfig(flags))));
}

async function showEvents(flags: EventFlags): Promise<number> {
	const { eventFormats, eventsOfCluster } = await import('../app/kubernetes/events.ts');
	const { since: ageMs, format, failOn, timeout, by: grouping, history } = flags;
	const filter = Object.fromEntries(
		(['severity', 'namespace', 'reason', 'category', 'node', 'object', 'text'] as const).flatMap(key =>
			flags[key] === undefined ? [] : [[key, flags[key]]],
		),
	);
	const host = kubernetesHost();
	const question = {
		filter: { ...filter, ...(ageMs !== undefined && { since: Date.now() - ageMs }) },
		grouping,
		history,
	};
	const report = await uninterrupted(host, () => eventsOfCluster(choiceOf(flags), question, timeout, host));
	await print(eventFormats[format](report, version));
	const failing = failOn === 'never' ? [] : severities.slice(0, severities.indexOf(failOn) + 1);
	return report.groups.some(({ severity }) => failing.includes(severity)) ? 1 : 0;
}

function since(text: string): number {
	const ms = parseDuration(text);
	if (ms === undefined) {
		throw new InvalidArgumentError(t('Use a duration such as 5s, 500ms or 1m30s.'));
	}
	return ms;
}
