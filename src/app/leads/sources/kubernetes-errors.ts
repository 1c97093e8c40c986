import { memoize } from '../../../base/memoize.ts';
import { shellCommand } from '../../../base/shell/shell-command.ts';
import { explainRun } from '../../../host/analysis/last-log.ts';
import { isAuthorizationError } from '../../../kubernetes/analysis/components/kubelet-errors.ts';
import { lookUp } from '../../../kubernetes/analysis/lookup.ts';
import { staticComponents } from '../../../kubernetes/analysis/pods.ts';
import { hasPassed } from '../../../kubernetes/analysis/recovery.ts';
import { lastErrorIn } from '../../../kubernetes/analysis/applications/last-error.ts';
import { eventsOf, type KubeEvent } from '../../../kubernetes/events/events.ts';
import type { Facts } from '../../../model/facts.ts';
import { objectLabel, type KubeObject, type ObjectReference } from '../../../model/kubernetes.ts';
import type { LoggedError, Part } from '../lead-source.ts';
import { readLogErrors } from './log-errors.ts';

/** A component updates an event that it repeats at least every 5 minutes. */
const presentMs = 600_000;

/** From the log of a pod, then from the events of the object and of those that it owns. */
export function readObjectErrors(facts: Partial<Facts>, part: Part): LoggedError[] {
	const { object } = part;
	return object ? [...readPodLogs(facts, part, object), ...readEvents(facts, object)] : [];
}

function readPodLogs(
	{ podLogs = [], now }: Partial<Facts>,
	{ component, node }: Part,
	object: ObjectReference,
): LoggedError[] {
	// In place of a log that the kubelet refuses, there is the error of the API server.
	const own = podLogs.filter(
		({ namespace, pod, lines }) =>
			isOwned({ kind: 'Pod', namespace, name: pod }, object) && !isAuthorizationError(lines[0] ?? ''),
	);
	return own.slice(0, 1).flatMap(({ namespace, pod, container, previous, lines }): LoggedError[] => {
		const source = shellCommand([
			'kubectl',
			'logs',
			'-n',
			namespace,
			pod,
			...(container === '' ? [] : ['-c', container]),
			...(previous ? ['--previous'] : []),
		]);
		const where = { component, node, source };
		const recurring = readLogErrors(lines, { program: container, now });
		const line = recurring.length === 0 ? findLastError(lines, container) : undefined;
		return line === undefined ? recurring.map(error => ({ ...where, ...error })) : [{ ...where, line, count: 1 }];
	});
}

/** A healthy control plane also logs single errors, some of them about a diagnosis. As on a host, one counts if it ended the run. */
function findLastError(lines: readonly string[], container: string): string | undefined {
	if (!staticComponents.some(each => each === container)) {
		return lastErrorIn(lines, container);
	}
	const { lastError, ending } = explainRun(lines, container);
	return ending === 'error' ? lastError : undefined;
}

const groupWarnings = memoize((objects: readonly KubeObject[]) =>
	Map.groupBy(
		// A back-off says only that something else has failed.
		eventsOf(objects).filter(({ type, reason, count }) => type === 'Warning' && reason !== 'BackOff' && count > 1),
		({ object }) => object.namespace,
	),
);

function readEvents(facts: Partial<Facts>, object: ObjectReference): LoggedError[] {
	const { kubeEvents, now = 0 } = facts;
	const events = (groupWarnings(kubeEvents?.objects ?? []).get(object.namespace) ?? []).filter(
		each => now - each.last < presentMs && isOwned(each.object, object) && !hasEnded(each, facts),
	);
	const byMessage = Map.groupBy(
		events.toSorted((a, b) => b.count - a.count),
		({ message }) => message,
	);
	return [...byMessage.values()]
		.flatMap(alike => alike.slice(0, 1))
		.slice(0, 2)
		.map(each => {
			const { kind, name, namespace } = each.object;
			const words = ['kubectl', 'events', ...(namespace ? ['-n', namespace] : []), '--for', `${kind}/${name}`];
			const { message, count, first } = each;
			return { line: message.trim(), count, first, component: objectLabel(each.object), source: shellCommand(words) };
		});
}

function hasEnded({ object, reason }: KubeEvent, facts: Partial<Facts>): boolean {
	const pod = object.kind === 'Pod' ? lookUp(facts, object) : undefined;
	return pod !== undefined && hasPassed(pod, reason);
}

/** The generated names of ReplicaSets and pods begin with that of their owner. */
function isOwned(each: Omit<ObjectReference, 'apiVersion'>, owner: ObjectReference): boolean {
	const suffix = each.name.startsWith(owner.name) ? each.name.slice(owner.name.length) : undefined;
	const isGenerated =
		['Pod', 'ReplicaSet'].includes(each.kind) && /^(?:-(?:\d+|[bcdf-hj-np-tv-z\d]{5,10})){1,2}$/.test(suffix ?? '');
	return each.namespace === owner.namespace && (each.kind === owner.kind ? suffix === '' : isGenerated);
}
