import { t } from '../../base/localize.ts';
import type { Step } from '../plan.ts';
import type { ActHost } from './act-host.ts';
import { checkStep, isMovable, keepsDisk, walBytes } from './check-step.ts';
import { apiServerStep, restartStep, stopControlPlaneStep } from './control-plane-steps.ts';
import {
	fenceByHandSteps,
	fenceStep,
	healthStep,
	noLeader,
	rejoinSteps,
	spaceStep,
	type LeftOut,
} from './force-plan.ts';
import { unchanged, type Reading } from './changes/readings.ts';
import { etcdCondition, inPart, namesOf } from './step-parts.ts';

/** The other members receive a database of `databaseBytes`. The data of `cleared` is moved aside. */
export function checkAll(
	first: ActHost,
	firstBytes: number,
	others: readonly ActHost[],
	cleared: readonly ActHost[],
	databaseBytes: number,
	allowsLeader: boolean,
): Step[] {
	const check = (host: ActHost, bytes: number) =>
		checkStep(host, Math.ceil(bytes), [
			...(allowsLeader ? [] : [noLeader(host)]),
			...(cleared.includes(host) ? [isMovable(host), keepsDisk(host)] : []),
		]);
	return inPart(t('Check programs, disk space and permissions on {0}', namesOf([first, ...others])), [
		check(first, firstBytes),
		...others.map(host => check(host, databaseBytes * 1.1 + walBytes)),
	]);
}

/** Stops the API servers, then etcd. */
export function stopAll(hosts: readonly ActHost[], left: readonly LeftOut[], allowsLeader: boolean): Step[] {
	const stopControlPlane = (host: ActHost): Step =>
		allowsLeader ? stopControlPlaneStep(host) : { ...stopControlPlaneStep(host), precheck: noLeader(host) };
	const controlPlanes = withApiServer(hosts);
	return [
		...fenceByHandSteps(left, hosts[0]),
		...inPart(t('Stop the control plane on {0}', namesOf(controlPlanes)), controlPlanes.map(stopControlPlane)),
		...inPart(
			t('Stop etcd on {0}', namesOf(hosts)),
			hosts.map(host => fenceStep(host, allowsLeader)),
		),
	];
}

/**
 * The API server of a host uses the member on that host, so it starts when that member is a voter. `revision` is that of the data
 * with which `first` has started.
 */
export function rejoinAll(
	first: ActHost,
	others: readonly ActHost[],
	readings: readonly Reading[],
	revision: number,
): Step[] {
	const all = [first, ...others];
	const hasData = { condition: etcdCondition([first.clientUrl], { name: 'revision-at-least', revision }) };
	return [
		...others.flatMap((host, index) =>
			inPart(t('Move the data of {0} aside and rejoin it with the data of {1}', host.name, first.name), [
				...rejoinSteps(host, all.slice(0, index + 1), [...unchanged(readings, host.name, 'moves'), hasData]),
				...withApiServer([host]).map(restartStep),
			]),
		),
		...lastSteps(all),
	];
}

export function lastSteps(hosts: readonly ActHost[]): Step[] {
	const [first] = hosts;
	return inPart(t('Check all members, their data and the API servers'), [
		...(first ? [healthStep(first, hosts), spaceStep(first, hosts)] : []),
		...withApiServer(hosts).map(apiServerStep),
	]);
}

export function withApiServer(hosts: readonly ActHost[]): ActHost[] {
	return hosts.filter(({ look }) => look.hasApiServer);
}
