import { t } from '../../base/localize.ts';
import type { HostComponent } from '../../model/host.ts';
import { placeIn, placeOfFlag, type Machine } from '../analysis/machine.ts';
import { byHand, run, startAgain } from '../analysis/steps.ts';
import { processSuspended, wrongAddress, type Reason } from './explanation.ts';
import { locateOn } from '../analysis/locate.ts';

export function suspended({ component, process }: HostComponent, machine: Machine): Reason | undefined {
	return process?.isStopped
		? {
				...processSuspended(),
				because: t('{0} is suspended by a signal', component),
				steps: [run(machine, t('Let it continue.'), ['kill', '-CONT', String(process.pid)])],
			}
		: undefined;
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
	const addresses = own.map(({ address, port }) => `${address}:${port}`).join(', ');
	const isPortOpen = own.some(({ port }) => String(port) === probed.port);
	// etcd opens its port for metrics only after its database.
	if (!isPortOpen && flags['listen-metrics-urls']?.includes(`:${probed.port}`)) {
		return undefined;
	}
	const end = t('Then end the old process. A kubelet that has never reached an API server does not stop it.');
	const flag = ['listen-metrics-urls', isPortOpen ? 'bind-address' : 'secure-port'].find(name => name in flags);
	return {
		...wrongAddress(),
		layer: 'setup',
		because: t('{0} listens on {1}, but its manifest expects it at {2}', component, addresses, probed.host),
		location: locateOn(machine, flag ? placeOfFlag(one, state, flag) : placeIn(one, state, 'livenessProbe')),
		steps: [
			byHand(machine, t('Undo the change of its address or port, or change the probes and its clients, too.')),
			...startAgain(one, machine),
			...(component === 'kube-apiserver' ? [byHand(machine, end, ['kill', String(process.pid)])] : []),
		],
	};
}
