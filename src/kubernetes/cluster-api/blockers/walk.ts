import { memoize } from '../../../base/memoize.ts';
import { groupOf } from '../../../model/anchor.ts';
import type { KubeObject } from '../../../model/kubernetes.ts';
import { familyOf, objectsOf, poolsOf, templatePathOf, type Family, type FleetFacts, type Pool } from '../fleet.ts';
import { clusterApiReference, isPaused } from '../objects.ts';
import { isInitializing, lastChangeOf } from '../progress.ts';
import { controllerFor, isStopped } from '../providers.ts';
import { shortName, type Blocker } from './blocker.ts';
import { connectionOf, infrastructureOf, ownerOf, topologyOf, unprocessedOf } from './cluster.ts';
import { deletionOf } from './deletion.ts';
import { providedStage, stageOf } from './machine.ts';
import { machineBlockers } from './machines.ts';
import { missingPart, missingTemplates } from './missing.ts';
import { pauseOf } from './pause.ts';
import { replacementOf } from './replacement.ts';
import { suspensionOf } from './unhealthy.ts';
import { versionOf } from './version.ts';

export interface Walked {
	readonly family: Family;
	/** Also those that are too young to report. */
	readonly blockers: readonly Blocker[];
	/** The controllers that this Cluster needs and that do not run. */
	readonly stopped: readonly KubeObject[];
}

export const walkAll = memoize((facts: FleetFacts): readonly Walked[] =>
	facts.clusters.objects.map(cluster => walk(cluster, facts)),
);

/** Follows a Cluster in the order in which its parts need each other, down to the objects that give a reason. */
export function walk(cluster: KubeObject, facts: FleetFacts): Walked {
	const family = familyOf(cluster, facts);
	return { family, blockers: blockersOf(family), stopped: stoppedControllersOf(family) };
}

function blockersOf(family: Family): Blocker[] {
	const { cluster } = family;
	const all = [cluster, ...objectsOf(poolsOf(family))];
	const pause = pauseOf(cluster, cluster, all);
	if (pause) {
		return [pause];
	}
	if (cluster.metadata.deletionTimestamp !== undefined) {
		return teardownOf(family, all);
	}
	const first = missingPart(family) ?? unprocessedOf(family, cluster);
	const blockers = first ? [first] : [...listOf(topologyOf(family)), ...runningOf(family)];
	// A pause freezes the conditions, so their age says nothing.
	return isPaused(cluster) ? blockers.filter(({ isWait }) => !isWait) : blockers;
}

/** Workers wait for the control plane, and that waits for the infrastructure. An error is reported regardless. */
function runningOf(family: Family): Blocker[] {
	const { cluster, controlPlane, workers } = family;
	const suspensions = family.healthChecks.flatMap(check => suspensionOf(family, check) ?? []);
	const explained = new Set(suspensions.flatMap(({ covers }) => covers));
	const ofControlPlane = controlPlane ? poolBlockers(family, controlPlane, explained) : [];
	const ofWorkers = workers.flatMap(pool => poolBlockers(family, pool, explained));
	const isLost = ofControlPlane.some(({ isWait, object }) => !isWait && object.kind === 'Machine');
	const connection = connectionOf(family);
	const base = infrastructureOf(family) ?? (isLost ? undefined : connection);
	if (base) {
		return [base, ...suspensions, ...[...ofControlPlane, ...ofWorkers].filter(isIndependent)];
	}
	if (isInitializing(cluster) || connection) {
		const everything = objectsOf(poolsOf(family));
		const roots = ofControlPlane.map(each => ({ ...each, covers: [...each.covers, ...everything] }));
		return [...roots, ...ofWorkers.filter(isIndependent)];
	}
	// Preflight checks create no worker while the control plane changes.
	const isHeld = ({ kind, object }: Blocker) =>
		ofControlPlane.length > 0 && kind === 'not-ready' && object.kind !== 'Machine';
	return [...suspensions, ...ofControlPlane, ...ofWorkers.filter(each => !isHeld(each))];
}

function isIndependent({ kind }: Blocker): boolean {
	return kind === 'missing' || kind === 'version' || kind === 'pause';
}

function poolBlockers(family: Family, pool: Pool, explained: ReadonlySet<KubeObject>): Blocker[] {
	const { cluster } = family;
	const { owner } = pool;
	const pause = owner === cluster ? undefined : pauseOf(cluster, owner, objectsOf([pool]));
	if (pause) {
		return [pause];
	}
	const blockers = [...missingTemplates(family, pool), ...listOf(versionOf(family, pool))];
	const machines = pool.machines.filter(each => !explained.has(each));
	blockers.push(...machines.flatMap(each => pauseOf(cluster, each, [each]) ?? []));
	const active = machines.filter(each => !isPaused(each));
	const staying = active.filter(({ metadata }) => metadata.deletionTimestamp === undefined);
	const stages = staying.flatMap(each => stageOf(family, each) ?? []);
	const own = owner.kind === 'MachinePool' ? providedStage(family.facts, owner) : undefined;
	if (own && (!own.isWait || stages.length === 0)) {
		stages.push(own);
	}
	const replacement = explained.has(owner) ? undefined : replacementOf(family, pool, stages);
	blockers.push(...deletionsOf(family, active, [owner, ...pool.sets]));
	blockers.push(...(replacement ? [replacement] : machineBlockers(family, pool, stages)));
	if (blockers.length > 0 || explained.has(owner)) {
		return blockers;
	}
	const unprocessed = [owner, ...staying].map(each => unprocessedOf(family, each)).find(each => each !== undefined);
	return listOf(unprocessed ?? ownerOf(family, pool));
}

/** One blocker for the Machines that wait for the same hook or give the same reason. */
function deletionsOf(family: Family, machines: readonly KubeObject[], covers: readonly KubeObject[]): Blocker[] {
	const all = machines
		.filter(({ metadata }) => metadata.deletionTimestamp !== undefined)
		.map(each => deletionOf(family, each, []))
		.sort((a, b) => (a.since ?? '').localeCompare(b.since ?? ''));
	const groups = Map.groupBy(all, ({ object, heldBy = shortName(object) }) =>
		heldBy.replaceAll(object.metadata.name, '').replace(/\d/g, ''),
	);
	return [...groups.values()].flatMap(group =>
		group.slice(0, 1).map(first => ({ ...first, covers: [...covers, ...group.map(({ object }) => object)] })),
	);
}

/** A Cluster deletes its workers, then its control plane, then its infrastructure. */
function teardownOf(family: Family, all: readonly KubeObject[]): Blocker[] {
	const { cluster, machines } = family;
	const pauses = all.flatMap(each => (each.metadata.deletionTimestamp ? (pauseOf(cluster, each, [each]) ?? []) : []));
	const deepest = pauses.length > 0 ? pauses : deletionsOf(family, machines, []);
	if (deepest.length > 0) {
		return deepest.map(each => ({ ...each, covers: all }));
	}
	const parts = [...poolsOf(family).flatMap(({ owner, sets }) => [...sets, owner]), family.infrastructure];
	const leaving = parts.find(each => each !== cluster && each?.metadata.deletionTimestamp !== undefined);
	const own = deletionOf(family, leaving ?? cluster, all);
	return [own.isWait ? { ...own, since: lastChangeOf(all) } : own];
}

function stoppedControllersOf(family: Family): KubeObject[] {
	const { cluster, facts } = family;
	const kinds = [
		{ kind: cluster.kind, group: groupOf(cluster.apiVersion) },
		clusterApiReference(cluster, 'spec', 'infrastructureRef'),
		clusterApiReference(cluster, 'spec', 'controlPlaneRef'),
		...poolsOf(family).flatMap(({ owner, machines: [machine] }) => {
			const path = templatePathOf(owner, 'bootstrap');
			return [
				path && clusterApiReference(owner, ...path),
				machine && clusterApiReference(machine, 'spec', 'bootstrap', 'configRef'),
			];
		}),
	];
	return [...new Set(kinds.flatMap(kind => (kind && controllerFor(facts, kind)) ?? []))].filter(isStopped);
}

/** Whether a blocker can follow from a stopped controller or its webhook. */
export function needsControllers({ kind, isWait, condition }: Blocker): boolean {
	const quoted = condition ? `${condition.type} ${condition.reason} ${condition.message}` : '';
	return (
		isWait === true ||
		(kind === 'not-ready' && /webhook|controller logs|RemoteConnectionProbe|ProbeFailed/.test(quoted))
	);
}

function listOf(blocker: Blocker | undefined): Blocker[] {
	return blocker ? [blocker] : [];
}
