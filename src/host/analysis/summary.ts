import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import type { ClusterState, KubernetesState } from '../../model/cause.ts';
import type { HostReply } from '../../model/host.ts';
import { conditionOf } from './condition.ts';
import { rootAdvice } from './fault.ts';
import { machinesOf } from './machine.ts';
import { joinSameSentences } from './same-sentences.ts';

/** Why hosts, or parts of them, were not read. */
export function notesOnHosts(hosts: readonly HostReply[]): string[] {
	const notes = hosts.flatMap(host => {
		const text = 'failure' in host ? host.failure.message : rootAdvice(host);
		return text === undefined ? [] : [{ host: host.name, text }];
	});
	return joinSameSentences(notes);
}

/** The state of the hosts. Undefined if the cluster responded and all components work: then its state says more. */
export function summarizeHosts(
	hosts: readonly HostReply[],
	state: ClusterState | undefined,
	kubernetes: KubernetesState | undefined,
): string | undefined {
	const machines = machinesOf(hosts);
	const listOf = (isMeant: (condition: string) => boolean): string[] =>
		machines.flatMap(({ name, state: own }) => {
			const meant = own.components.filter(one => isMeant(conditionOf(one, own)));
			return meant.length > 0 ? t('{0} on {1}', namesOf(meant.map(({ component }) => component)), name) : [];
		});
	if (machines.length === 0) {
		return t('No host could be read.');
	}
	const starting = listOf(condition => condition === 'starting');
	if (starting.length > 0) {
		return t('Not ready yet after a recent start: {0}. Diagnose again in two minutes.', starting.join('; '));
	}
	const failing = listOf(condition => condition === 'failing');
	if (failing.length > 0) {
		return t('A health check failed for an unknown reason: {0}. Diagnose again.', failing.join('; '));
	}
	if ((state !== undefined && state.reads !== 'unknown') || kubernetes !== undefined) {
		return undefined;
	}
	const running = listOf(condition => condition === 'works');
	return running.length > 0
		? t('The state of the cluster is not known. Running: {0}.', running.join('; '))
		: t('No running component of Kubernetes or etcd was found on {0}.', namesOf(machines.map(({ name }) => name)));
}
