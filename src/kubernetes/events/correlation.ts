import type { EventGroup } from './groups.ts';
import type { Finding } from '../../model/finding.ts';
import { objectLabel, type ObjectReference } from '../../model/kubernetes.ts';
import { t } from '../../base/localize.ts';

/** From the strongest to the weakest relation. */
export type LinkRule = 'object' | 'owner' | 'node' | 'cause';

export interface EventLink {
	readonly rule: LinkRule;
	readonly words: string;
	/** The related finding; undefined if the link is to another row. */
	readonly finding?: { readonly check: string; readonly message: string };
	readonly cause?: { readonly key: string; readonly reason: string; readonly label: string };
}

/** Links of each row to findings and earlier rows, by row key. Rows without a link are omitted. */
export function correlateEvents(
	groups: readonly EventGroup[],
	findings: readonly Finding[],
): ReadonlyMap<string, readonly EventLink[]> {
	const possible = possibleCauses(groups);
	const about = findings.filter(({ subject }) => subject.kind === 'object');
	const links = groups.map(
		group => [group.key, [...findingLinks(group, about), ...causeLinks(group, possible)]] as const,
	);
	return new Map(links.filter(([, each]) => each.length > 0));
}

function findingLinks(group: EventGroup, findings: readonly Finding[]): EventLink[] {
	return findings.flatMap(({ check, message, subject }): EventLink[] => {
		if (subject.kind !== 'object') {
			return [];
		}
		const isMeant = (each: ObjectReference) =>
			each.kind === subject.kindName && each.name === subject.name && each.namespace === subject.namespace;
		const finding = { check, message };
		if (group.objects.some(isMeant)) {
			return [{ rule: 'object', words: t('finding for the same object'), finding }];
		}
		if (group.object && isMeant(group.object)) {
			return [{ rule: 'owner', words: t('finding for the owner {0}', objectLabel(group.object)), finding }];
		}
		return subject.kindName === 'Node' && group.nodes.includes(subject.name)
			? [{ rule: 'node', words: t('finding for node {0}', subject.name), finding }]
			: [];
	});
}

interface Cause {
	readonly causes: readonly string[];
	readonly effects: readonly string[];
	/** Maximum time between cause and effect. */
	readonly minutes: number;
	/** What cause and effect must have in common. */
	readonly shared: 'object' | 'node' | 'any';
	words(): string;
}

const nodeDown = ['NodeNotReady', 'Rebooted', 'KernelDeadlock', 'ReadonlyFilesystem', 'Shutdown'];

/** Known causes and their effects. */
const causes: readonly Cause[] = [
	{
		causes: nodeDown,
		effects: ['TaintManagerEviction', 'Evicted', 'FailedAttachVolume', 'SuccessfulCreate'],
		minutes: 10,
		shared: 'any',
		words: () => t('pods are rescheduled because a node is down'),
	},
	{
		causes: ['SystemOOM', 'OOMKilling', 'EvictionThresholdMet'],
		effects: ['BackOff', 'Unhealthy', 'Killing', 'Evicted'],
		minutes: 2,
		shared: 'node',
		words: () => t('the node ran out of memory or disk'),
	},
	{
		causes: ['Unhealthy'],
		effects: ['Killing', 'BackOff'],
		minutes: 2,
		shared: 'object',
		words: () => t('restarted after a failed probe'),
	},
	{
		causes: ['FailedMount', 'FailedAttachVolume', 'ProvisioningFailed'],
		effects: ['FailedScheduling', 'FailedCreatePodSandBox', 'FailedSync'],
		minutes: 10,
		shared: 'object',
		words: () => t('its volume is not available'),
	},
	{
		causes: ['ScalingReplicaSet', 'SuccessfulCreate'],
		effects: ['BackOff', 'Failed', 'ErrImagePull', 'FailedScheduling', 'Unhealthy'],
		minutes: 10,
		shared: 'object',
		words: () => t('after the last rollout'),
	},
	{
		causes: ['LeaderElection', 'EtcdLeaderChangeMetrics'],
		effects: ['BackOff', 'Unhealthy'],
		minutes: 5,
		shared: 'any',
		words: () => t('after a leader change in the control plane'),
	},
	{
		causes: ['FailedCreate'],
		effects: ['ReplicaFailure', 'ProgressDeadlineExceeded'],
		minutes: 10,
		shared: 'object',
		words: () => t('its pods cannot be created'),
	},
	{
		causes: ['FailedDrainNode', 'DrainingNode', 'NodeNotSchedulable'],
		effects: ['Evicted', 'Killing', 'TaintManagerEviction', 'NodeNotReady'],
		minutes: 30,
		shared: 'node',
		words: () => t('the node is being drained'),
	},
];

/** Rows that may be causes, indexed by object and node. */
interface Possible {
	of(rule: Cause, effect: EventGroup): readonly EventGroup[];
}

/** Indexed, so that each of possibly thousands of rows is compared only with related ones. */
function possibleCauses(groups: readonly EventGroup[]): Possible {
	const possible = groups.filter(group => causes.some(rule => rule.causes.includes(group.reason)));
	const byNode = indexed(possible, ({ nodes }) => nodes);
	const byObject = indexed(possible, ({ objects }) => objects.map(objectLabel));
	const all = (index: ReadonlyMap<string, readonly EventGroup[]>, keys: readonly string[]) => [
		...new Set(keys.flatMap(key => index.get(key) ?? [])),
	];
	return {
		of({ shared }, effect) {
			switch (shared) {
				case 'any':
					return possible;
				case 'node':
					return all(byNode, effect.nodes);
				case 'object':
					// The cause can be about the owner of the affected object; two pods of one owner are not related.
					return all(byObject, [...effect.objects, ...(effect.object ? [effect.object] : [])].map(objectLabel));
			}
		},
	};
}

function indexed(
	groups: readonly EventGroup[],
	keysOf: (group: EventGroup) => readonly string[],
): ReadonlyMap<string, readonly EventGroup[]> {
	const index = new Map<string, EventGroup[]>();
	for (const group of groups) {
		for (const key of keysOf(group)) {
			const rows = index.get(key) ?? [];
			rows.push(group);
			index.set(key, rows);
		}
	}
	return index;
}

/** Maximum number of causes of one kind. */
const maxCauses = 3;

function causeLinks(effect: EventGroup, possible: Possible): EventLink[] {
	return causes
		.filter(({ effects }) => effects.includes(effect.reason))
		.flatMap(rule =>
			possible
				.of(rule, effect)
				.filter(
					cause =>
						cause.key !== effect.key && rule.causes.includes(cause.reason) && precedes(cause, effect, rule.minutes),
				)
				.sort((a, b) => b.last - a.last)
				.slice(0, maxCauses)
				.map((cause): EventLink => ({
					rule: 'cause',
					words: rule.words(),
					cause: {
						key: cause.key,
						reason: cause.reason,
						label: cause.object ? objectLabel(cause.object) : cause.reason,
					},
				})),
		);
}

/** The cause started before the effect, and was last seen shortly before it. */
function precedes(cause: EventGroup, effect: EventGroup, minutes: number): boolean {
	return cause.first <= effect.first && effect.first - cause.last <= minutes * 60_000;
}
