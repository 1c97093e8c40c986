import { memoize } from '../../../base/memoize.ts';
import type { Step } from '../../../model/action.ts';
import type { Facts } from '../../../model/facts.ts';
import type { YamlPath } from '../../../model/finding.ts';
import { fieldOf, isRow, itemsOf, numberOf, textOf, type Json, type KubeObject } from '../../../model/kubernetes.ts';
import type { Replacement } from '../../../model/shapes/place-shape.ts';
import { eventsOf, type KubeEvent } from '../../events/events.ts';
import { keyOf, type Lists } from '../lookup.ts';
import { readStatusesAmong } from '../node-restarts.ts';
import { containersOf, isMirror, type ContainerStatus } from '../pods.ts';
import { isFinished } from '../recovery.ts';
import { findUnsettledPods } from '../workloads/unsettled-pods.ts';
import { workloadPods } from '../workloads/workloads.ts';

export type ApplicationFacts = Partial<Facts> & Pick<Facts, 'now'>;

/** A container that is not ready, or has been restarted. */
export interface Suspect {
	readonly pod: KubeObject;
	readonly status: ContainerStatus;
	readonly spec: Json | undefined;
	/** Of the pod, newest first. */
	readonly events: readonly KubeEvent[];
}

/** Why a container does not serve. Equal `because` means the same fault. */
export interface ContainerFault {
	readonly kind: 'probe' | 'memory' | 'crash';
	readonly effect: 'restarts' | 'is-unready' | 'cannot-start';
	/** Follows "Pods of … keep restarting because". */
	readonly because: string;
	/** How the container ended, or what its probe got. */
	readonly detail: string;
	readonly evidence?: readonly string[];
	/** The field of the container to look at. */
	readonly field: YamlPath;
	readonly replacement?: Replacement | undefined;
	/** Later, because thousands of pods can have the same fault. */
	steps(): Step[];
	/** It says only what happens, and not why. */
	readonly isVague?: boolean;
	/** The error names this Service, so a fault of it is the reason. */
	readonly service?: KubeObject | undefined;
	/** The error is a failed lookup of a name that can exist. */
	readonly needsDns?: boolean | undefined;
}

const eventsByPod = memoize((objects: readonly KubeObject[]) =>
	Map.groupBy(
		eventsOf(objects).filter(({ reason }) => /^(?:Unhealthy|Killing|Failed|FailedCreatePodSandBox)$/.test(reason)),
		({ object }) => keyOf(object),
	),
);

/** Without static pods, which have their own causes, debug containers, and rows of a table, which name no container. */
export function findSuspects({ pods, kubeEvents }: Lists): Suspect[] {
	return workloadPods(findUnsettledPods(pods?.objects ?? []))
		.filter(pod => !isFinished(pod) && !isMirror(pod) && !isRow(pod) && pod.metadata.deletionTimestamp === undefined)
		.flatMap(pod => {
			const statuses = readStatusesAmong(pod, pods?.objects ?? []).filter(
				({ name, ready, restarts }) =>
					(!ready || restarts > 0) && !findNamed(itemsOf(pod, 'spec', 'ephemeralContainers'), name),
			);
			const all = statuses.length > 0 && kubeEvents ? eventsByPod(kubeEvents.objects).get(keyOf(pod)) : undefined;
			const events = (all ?? [])
				.filter(({ object }) => object.uid === undefined || object.uid === pod.metadata.uid)
				.sort((a, b) => b.last - a.last);
			return statuses.map(status => ({ pod, status, events, spec: findNamed(containersOf(pod.spec), status.name) }));
		});
}

function findNamed(items: readonly Json[], name: string): Json | undefined {
	return items.find(each => textOf(each, 'name') === name);
}

export interface DeclaredPort {
	readonly number: number;
	readonly protocol: string;
	readonly name: string | undefined;
}

export function declaredPortsOf(container: Json | undefined): DeclaredPort[] {
	return itemsOf(container, 'ports').map(port => ({
		number: numberOf(port, 'containerPort') ?? 0,
		protocol: textOf(port, 'protocol') ?? 'TCP',
		name: textOf(port, 'name'),
	}));
}

export const probeFields = ['startupProbe', 'livenessProbe', 'readinessProbe'] as const;
export type ProbeField = (typeof probeFields)[number];

/** The field with the address of a probe; undefined for one that runs a command. */
export function handlerOf(probe: Json | undefined): string | undefined {
	return ['httpGet', 'tcpSocket', 'grpc'].find(handler => fieldOf(probe, handler) !== undefined);
}

export function probedPortOf(container: Json | undefined, field: ProbeField): number | undefined {
	const port = fieldOf(container, field, handlerOf(fieldOf(container, field)) ?? '', 'port');
	return typeof port === 'string'
		? declaredPortsOf(container).find(({ name }) => name === port)?.number
		: numberOf(port);
}
