import { t } from '../../../base/localize.ts';
import { findOutdatedFiles } from '../../../host/analysis/changes.ts';
import { componentIn } from '../../../host/analysis/machine.ts';
import type { HostState } from '../../../model/host.ts';
import { describeOutage } from '../../guard/votes.ts';
import { backupFolder, type NodeService, type NodeWork } from './node-action.ts';

/** What the work on a host interrupts. */
export function listInterruptions(work: NodeWork, state: HostState): string[] {
	const restarted = work.services.filter(({ worked, action }) => worked && action === 'restart');
	return [
		...(work.replacesPods ? describeReplacedPods(work) : restarted.map(service => describeRestart(service, work))),
		...(work.etcdOfApiServer === undefined ? [] : [t('The API server on {0} can restart with its etcd.', work.name)]),
		...restarted.flatMap(service => describeUnread(service, work, state)),
	];
}

function describeReplacedPods({ name, votes }: NodeWork): string[] {
	const outage = votes && describeOutage(name, votes.voters.length);
	const pods = t('The edit changes how the kubelet on {0} finds or runs its pods, so they can stop or restart.', name);
	return outage === undefined ? [pods] : [pods, outage];
}

function describeRestart({ component, pod }: NodeService, { name, member, votes }: NodeWork): string {
	if (votes && member?.component === component) {
		return (
			describeOutage(name, votes.voters.length) ??
			t('{0} restarts on one node at a time, and only while the other members have quorum.', component)
		);
	}
	if (component === 'kube-apiserver') {
		return t('The API server on {0} is unavailable while it restarts. Workloads keep running.', name);
	}
	return pod === undefined && component !== 'etcd'
		? t('{0} on {1} restarts. Running containers are not affected.', component, name)
		: t('{0} on {1} is unavailable while it restarts.', component, name);
}

function describeUnread({ component, back }: NodeService, { name }: NodeWork, state: HostState): string[] {
	const one = componentIn(state, component);
	const paths = one && back === 'restart' ? findOutdatedFiles(one, state).map(({ path }) => path) : [];
	return paths.map(path =>
		t(
			'{0} on {1} changed after {2} had started. The restart applies that change too, and Quorum cannot put it back.',
			path,
			name,
			component,
		),
	);
}

/** Where the old state is, and when the host brings it back. */
export function listWaysBack(work: NodeWork): string[] {
	const { files, access, timerSeconds, member } = work;
	const notes: string[] = [];
	if (files.length + access.length > 0) {
		notes.push(t('The old state is saved in {0} on each changed host. Only root can read it.', backupFolder(work)));
	}
	if (timerSeconds !== undefined) {
		const timer = t(
			'If the connection is lost, the host puts the old state back after {0} min, unless it reboots before.',
			minutesOf(timerSeconds),
		);
		notes.push(member ? `${timer} ${t('A healthy etcd member keeps the change.')}` : timer);
	}
	if (!work.isOneWay) {
		notes.push(t('If anything else begins to fail during the plan, that also puts the change back.'));
	}
	return notes;
}

export function minutesOf(seconds: number): number {
	return Math.ceil(seconds / 60);
}
