import { t } from '../../base/localize.ts';
import { formatRoughly } from '../../base/rough-duration.ts';
import type { LogReason } from '../../logs/explain.ts';
import type { FileErrors } from '../../model/derived-facts.ts';
import type { HostComponent, HostState } from '../../model/host.ts';
import { expiredOn, usersOf } from '../analysis/certificates.ts';
import { findOutdatedFiles, type ChangedFile } from '../analysis/changes.ts';
import { placeIn, placeOfFlag, type Machine } from '../analysis/machine.ts';
import { byHand, endOldProcess, startAgain } from '../analysis/steps.ts';
import { startOf, stepsOfMachineChanges } from '../changes/machine-steps.ts';
import { findErrorsOf } from './explain-file.ts';
import { oldFilesInUse, processSuspended, wrongAddress, type Reason } from './explanation.ts';
import { locateOn } from '../analysis/locate.ts';

export function suspended({ component, process }: HostComponent, machine: Machine): Reason | undefined {
	if (!process?.isStopped) {
		return undefined;
	}
	const site = { host: machine.name, components: [component] };
	return {
		...processSuspended(),
		because: t('{0} is suspended by a signal', component),
		steps: stepsOfMachineChanges([{ kind: 'run-service', ...site, action: 'resume', pid: process.pid }], machine),
	};
}

/** The time in which a component opens all its ports. Quorum default. */
const openingMs = 10_000;

export function listensElsewhere(one: HostComponent, machine: Machine): Reason | undefined {
	const { component, process, health, flags } = one;
	const { state } = machine;
	const own = state.listeners.filter(({ pid }) => pid !== undefined && pid === process?.pid);
	const probed = URL.parse(health?.url ?? '');
	const isOpen = process !== undefined && state.now - process.startedAt > openingMs && own.length > 0;
	if (one.supervisor !== 'static-pod' || !isOpen || health?.outcome !== 'refused' || !probed) {
		return undefined;
	}
	const host = probed.hostname.replace(/^\[|\]$/g, '');
	// The process has started or ended between the probe and the list of ports.
	if (own.some(({ address, port }) => String(port) === probed.port && ['*', '0.0.0.0', '::', host].includes(address))) {
		return undefined;
	}
	const addresses = own.map(({ address, port }) => `${address}:${port}`).join(', ');
	const isPortOpen = own.some(({ port }) => String(port) === probed.port);
	// etcd opens its port for metrics only after its database.
	if (!isPortOpen && flags['listen-metrics-urls']?.includes(`:${probed.port}`)) {
		return undefined;
	}
	const flag = ['listen-metrics-urls', isPortOpen ? 'bind-address' : 'secure-port'].find(name => name in flags);
	return {
		...wrongAddress(),
		key: [component, flag],
		layer: 'setup',
		because: t('{0} listens on {1}, but its manifest expects it at {2}', component, addresses, probed.host),
		location: locateOn(machine, flag ? placeOfFlag(one, state, flag) : placeIn(one, state, 'livenessProbe')),
		steps: [
			byHand(machine, t('Undo the change of its address or port, or change the probes and its clients, too.')),
			...startAgain(one, machine),
			...(component === 'kube-apiserver' ? endOldProcess(one, machine) : []),
		],
	};
}

/** Without an error that points to it, an older change is no reason for a failure that begins now. Quorum default. */
const recentChangeMs = 3_600_000;

/** Whether the former content of a file can lead to the error that a component logs. */
function canExplain(file: ChangedFile, logged: LogReason | undefined, { kubeconfigs, now }: HostState): boolean {
	if (!logged) {
		return now - file.modifiedAt < recentChangeMs;
	}
	if (logged.isSymptom) {
		const server = kubeconfigs.find(({ path }) => path === file.path)?.server;
		return server !== undefined && logged.address !== undefined && !server.includes(logged.address);
	}
	const isOfCredentials = /unauthorized|anonymous|expired|unknown-authority|wrong-name|client-rejected/.test(logged.id);
	return isOfCredentials ? file.isCredential : !file.isCredential && now - file.modifiedAt < recentChangeMs;
}

/** For a component that does no work. A restart is no cure if its present files are wrong, too. */
export function notRestarted(
	one: HostComponent,
	machine: Machine,
	lint: FileErrors | undefined,
	logged: LogReason | undefined,
): Reason | undefined {
	const { component, process } = one;
	const { name, state } = machine;
	const file = findOutdatedFiles(one, state).find(each => canExplain(each, logged, state));
	const isExpired = expiredOn(state).some(each => usersOf(each, state).includes(one));
	// These contain a member of etcd, which may be needed for the quorum.
	const hasVote = ['etcd', 'k3s', 'rke2'].includes(component);
	if (!file || !process || hasVote || isExpired || findErrorsOf(one, machine, lint?.errors ?? []).length > 0) {
		return undefined;
	}
	const [started, changed] = [
		formatRoughly(state.now - process.startedAt),
		formatRoughly(Math.max(0, state.now - file.modifiedAt)),
	];
	return {
		...oldFilesInUse(),
		key: file.isCredential || file.path,
		layer: 'setup',
		because: t('{0} started before {1} was changed, and has not been restarted', component, file.path),
		evidence: [t('{0} on {1} started {2} ago, and {3} changed {4} ago.', component, name, started, file.path, changed)],
		steps: stepsOfMachineChanges([startOf(one, machine)], machine),
	};
}
