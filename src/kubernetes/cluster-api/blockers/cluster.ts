import { t } from '../../../base/localize.ts';
import { manual } from '../../../model/action.ts';
import type { Condition, KubeObject } from '../../../model/kubernetes.ts';
import { fieldAnchor } from '../../analysis/problem.ts';
import { failing, reasonWords } from '../checks.ts';
import { classOf, named, objectsOf, poolsOf, type Family, type Pool } from '../fleet.ts';
import { clusterApiCondition, clusterApiReference, type ClusterApiReference } from '../objects.ts';
import { currentConditionsOf, isInitializing, lastChangeOf, latestOf } from '../progress.ts';
import { inWords, shortName, type Blocker } from './blocker.ts';
import { repeatedErrorOf } from './events.ts';
import { pauseOf } from './pause.ts';
import { detailed, errorIn, isError, isUnprocessed } from './reported.ts';
import { anchorIn, fixByHand, inspect, referenceTo, wakeSteps } from './steps.ts';

/** A blocker that quotes one condition of `source`. */
function reported(family: Family, source: ClusterApiReference, condition: Condition): Blocker {
	const { cluster } = family;
	const { type, status } = condition;
	const name = source.kind === 'Cluster' ? t('it') : `${source.kind} ${source.name}`;
	return {
		kind: 'not-ready',
		object: cluster,
		condition,
		effect: t('{0} is not reconciled', inWords(cluster)),
		because: t('{0} reports {1}={2}: {3}', name, type, status, reasonWords(condition)),
		evidence: [],
		action: [inspect(family, source), fixByHand()],
		covers: [],
		isOutage: clusterApiCondition(cluster, 'Available', 'Ready')?.status !== 'True',
		isWait: !isError(condition),
		since: condition.lastTransitionTime,
	};
}

/** The topology cannot be computed from the ClusterClass, or a lifecycle hook holds it back. */
export function topologyOf(family: Family): Blocker | undefined {
	const { cluster, facts } = family;
	const condition = failing(cluster, 'TopologyReconciled');
	const isHook = /HookBlocking/.test(condition?.reason ?? '') || /hooks? .{0,200}block/i.test(condition?.message ?? '');
	if (condition === undefined || !(isHook || /Failed|ClassNotReconciled/.test(condition.reason))) {
		return undefined;
	}
	const wanted = classOf(cluster);
	const [clusterClass] = wanted ? named(facts.clusterClasses, wanted.namespace, wanted.name) : [];
	const error = clusterClass && !isHook ? errorIn(clusterClass) : undefined;
	if (clusterClass && error) {
		const anchor = fieldAnchor(clusterClass, 'metadata', 'name');
		return { ...reported(family, referenceTo(clusterClass), error), anchor, covers: [clusterClass] };
	}
	const field = /spec\.topology\.(\w+)/.exec(condition.message)?.[1];
	const blocker = reported(family, referenceTo(cluster), condition);
	return {
		...blocker,
		anchor: fieldAnchor(cluster, 'spec', 'topology', ...(field === undefined ? [] : [field])),
		action: isHook
			? blocker.action
			: [manual(t('Correct the variables of the Cluster or the templates of its ClusterClass.'))],
	};
}

/** The network and load balancer of the Cluster. */
export function infrastructureOf(family: Family): Blocker | undefined {
	const { cluster, infrastructure } = family;
	const mirror = failing(cluster, 'InfrastructureReady');
	const reference = clusterApiReference(cluster, 'spec', 'infrastructureRef');
	if (mirror === undefined || reference === undefined) {
		return undefined;
	}
	const covers = objectsOf(poolsOf(family));
	const idle = infrastructure && (pauseOf(cluster, infrastructure, [cluster]) ?? unprocessedOf(family, infrastructure));
	if (idle) {
		return { ...idle, covers };
	}
	const error = infrastructure && (errorIn(infrastructure) ?? repeatedErrorOf(family.facts, infrastructure));
	const blocker = reported(family, reference, error ?? mirror);
	return {
		...blocker,
		because: t('{0} {1} is not ready: {2}', reference.kind, reference.name, reasonWords(error ?? mirror)),
		anchor: anchorIn(family, infrastructure ?? cluster, ['spec']),
		covers,
		since: blocker.isWait && infrastructure ? lastChangeOf([infrastructure]) : mirror.lastTransitionTime,
	};
}

/** The controllers cannot reach a control plane that has started. The first connection takes a while. */
export function connectionOf(family: Family): Blocker | undefined {
	const { cluster } = family;
	const probe = failing(cluster, 'RemoteConnectionProbe');
	if (probe === undefined || isInitializing(cluster)) {
		return undefined;
	}
	const initializedAt = clusterApiCondition(cluster, 'ControlPlaneInitialized')?.lastTransitionTime ?? '';
	return {
		...reported(family, referenceTo(cluster), probe),
		effect: t('{0} is not managed', inWords(cluster)),
		because: t('the controllers cannot reach its API server: {0}', reasonWords(probe)),
		action: [
			inspect(family, referenceTo(cluster)),
			manual(t('Check its control plane endpoint, its load balancer and its kubeconfig Secret.')),
		],
		anchor: fieldAnchor(cluster, 'spec', 'controlPlaneEndpoint'),
		covers: objectsOf(poolsOf(family)),
		isOutage: true,
		isWait: probe.lastTransitionTime <= initializedAt,
		since: latestOf([probe.lastTransitionTime, initializedAt]),
	};
}

/** What the owner of a pool reports while none of its Machines gives a reason. */
export function ownerOf(family: Family, pool: Pool): Blocker | undefined {
	const { cluster, controlPlane } = family;
	const { owner, sets } = pool;
	const found =
		owner === cluster
			? []
			: [...sets, owner].flatMap(object => openIn(object).map(condition => ({ object, condition })));
	const first =
		found.find(({ condition }) => isError(condition) && !condition.message.includes('preflight')) ?? found[0];
	if (first === undefined) {
		return undefined;
	}
	const blocker = reported(family, referenceTo(first.object), first.condition);
	// A failed preflight check waits for the control plane.
	const isWait = blocker.isWait || first.condition.message.includes('preflight');
	const { type, lastTransitionTime } = first.condition;
	const isRefused = type === 'MachinesCreated' && !isWait;
	return {
		...blocker,
		effect: isRefused ? t('{0} cannot create Machines', inWords(cluster)) : blocker.effect,
		object: owner,
		anchor: anchorIn(family, owner, ['metadata', 'name']),
		covers: [owner, ...sets],
		isWait,
		since: isRefused ? lastTransitionTime : lastChangeOf(objectsOf(controlPlane ? [pool, controlPlane] : [pool])),
	};
}

const scaling = ['ScalingUp', 'ScalingDown'];
const working = ['CertificatesAvailable', 'MachinesCreated', 'EtcdClusterHealthy', 'Resized', 'Available', 'Ready'];

function openIn(object: KubeObject): Condition[] {
	const conditions = currentConditionsOf(object);
	const having = (types: readonly string[], status: string) =>
		types.flatMap(type => conditions.filter(each => each.type === type && each.status === status));
	return [...having(scaling, 'True'), ...having(working, 'False')].map(each => detailed(object, each));
}

/** An object without any condition was never processed by its controller. */
export function unprocessedOf(family: Family, object: KubeObject): Blocker | undefined {
	if (!isUnprocessed(object)) {
		return undefined;
	}
	return {
		kind: 'not-ready',
		object,
		effect: t('{0} is not reconciled', inWords(family.cluster)),
		because: t('no controller has written a status for {0}', shortName(object)),
		evidence: [],
		action: [inspect(family, referenceTo(object)), ...wakeSteps(family, referenceTo(object))],
		covers: [object],
		isUnusual: true,
		isOutage: true,
		isWait: true,
		since: object.metadata.creationTimestamp,
	};
}
