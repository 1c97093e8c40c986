import { formatDuration } from '../../../base/duration.ts';
import { t } from '../../../base/localize.ts';
import { manual, type Step } from '../../../model/action.ts';
import { numberOf, type KubeObject } from '../../../model/kubernetes.ts';
import { reasonWords } from '../checks.ts';
import { isFromTopology, objectsOf, type Family, type Pool } from '../fleet.ts';
import { clusterApiCondition, secondsOf } from '../objects.ts';
import { latestOf } from '../progress.ts';
import { inWords, shortName, type Blocker } from './blocker.ts';
import { eventsAbout } from './events.ts';
import type { Stage } from './machine.ts';
import { anchorIn, inspect, setField } from './steps.ts';

const newerTimeout = ['spec', 'checks', 'nodeStartupTimeoutSeconds'];
const olderTimeout = ['spec', 'nodeStartupTimeout'];

interface Failure {
	readonly name: string;
	readonly markedAt: number;
	/** The message that names the MachineHealthCheck. */
	readonly message: string;
	readonly hadNode: boolean;
}

/** A MachineHealthCheck replaces each new Machine. No Machine gets old enough to look stuck, so only events show it. */
export function replacementOf(family: Family, pool: Pool, stages: readonly Stage[]): Blocker | undefined {
	const { owner } = pool;
	const hasReason = stages.some(({ role, isWait }) => role !== 'node' && !isWait);
	const isDone = pool.machines.length === numberOf(owner, 'spec', 'replicas') && pool.machines.every(isReady);
	const failures = hasReason || isDone ? [] : failuresOf(family, pool);
	const [second, last] = [failures[1], failures.at(-1)];
	const check = last && family.healthChecks.find(each => isNamedIn(last.message, each));
	if (second === undefined || check === undefined) {
		return undefined;
	}
	const seconds = secondsOf(check, newerTimeout, olderTimeout) ?? 600;
	const isTimeout = seconds > 0 && failures.every(({ hadNode }) => !hadNode);
	const stage = stages.at(-1);
	const names = failures.slice(-5).map(({ name }) => name);
	const evidence = [t('The last of them: {0}.', names.join(', '))];
	const action: Step[] = [];
	if (stage) {
		const { machine, condition, reference } = stage;
		evidence.push(t('{0} reports {1}: {2}', shortName(machine), condition.type, reasonWords(condition)));
		action.push(inspect(family, reference));
	}
	action.push(
		manual(t('On a new machine, read the logs of cloud-init and the kubelet before it is replaced. Fix the template.')),
	);
	if (isTimeout) {
		action.push(timeoutStep(check, Math.max(2 * seconds, 1200)));
	}
	const [by, count, of] = [shortName(check), failures.length, shortName(owner)];
	return {
		kind: 'replacement',
		object: owner,
		effect: t('{0} replaces new Machines again and again', inWords(family.cluster)),
		because: isTimeout
			? t(
					'{0} Machines of {1} in a row got no node within the nodeStartupTimeout of {2} ({3})',
					count,
					of,
					by,
					formatDuration(seconds * 1000),
				)
			: t('{0} new Machines of {1} in a row failed {2}', count, of, by),
		evidence,
		action,
		anchor: anchorIn(family, check, isTimeout ? timeoutPathOf(check) : ['spec']),
		covers: [check, ...objectsOf([pool])],
		isOutage: (numberOf(owner, 'status', 'readyReplicas') ?? 0) < (numberOf(owner, 'spec', 'replicas') ?? 0),
		// The first failure tells that this is no moment of a sound change.
		since: new Date(failures[0]?.markedAt ?? second.markedAt).toISOString(),
	};
}

function isReady(machine: KubeObject): boolean {
	return clusterApiCondition(machine, 'Ready')?.status === 'True' && machine.metadata.deletionTimestamp === undefined;
}

/** The Machines that were created after the last good one and marked as unhealthy, oldest first. */
function failuresOf({ facts }: Family, { sets, machines }: Pool): Failure[] {
	const lastGood = Date.parse(latestOf(machines.filter(isReady).map(each => each.metadata.creationTimestamp)) ?? '');
	const failures = sets.flatMap(({ kind, metadata: { namespace, name: set } }) =>
		eventsAbout(facts, kind, namespace, set).flatMap(({ reason, message, last }): Failure[] => {
			const name = /"([^"]+)"/.exec(message)?.[1];
			if (reason !== 'SuccessfulCreate' || name === undefined || last <= lastGood) {
				return [];
			}
			const events = eventsAbout(facts, 'Machine', namespace, name);
			const marked = events.find(each => each.reason === 'MachineMarkedUnhealthy');
			const hadNode = events.some(each => each.reason === 'SuccessfulSetNodeRef');
			return marked ? [{ name, markedAt: marked.first, message: marked.message, hadNode }] : [];
		}),
	);
	return failures.sort((a, b) => a.markedAt - b.markedAt);
}

/** As `NAMESPACE/NAME`; older versions append the Machine and its node. */
function isNamedIn(message: string, { metadata }: KubeObject): boolean {
	return message.split(' ').some(word => `${word}/`.startsWith(`${metadata.namespace}/${metadata.name}/`));
}

function timeoutPathOf({ apiVersion }: KubeObject): readonly string[] {
	return apiVersion.endsWith('/v1beta1') ? olderTimeout : newerTimeout;
}

function timeoutStep(check: KubeObject, seconds: number): Step {
	if (isFromTopology(check)) {
		return manual(
			t('If the machines only need more time, raise nodeStartupTimeout in the Cluster or its ClusterClass.'),
		);
	}
	const path = timeoutPathOf(check);
	return manual(t('If the machines only need more time, raise the timeout, also in your manifest.'), {
		calls: [setField(check, path, path === olderTimeout ? `"${seconds}s"` : String(seconds))],
	});
}
