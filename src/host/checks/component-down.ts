import { wholeMessage } from '../../base/whole-message.ts';
import { t } from '../../base/localize.ts';
import type { HostComponent } from '../../model/host.ts';
import { brokenOn, conditionOf, findHistory, isUnhealthy, refusesProbe } from '../analysis/condition.ts';
import { hostCheck } from '../analysis/fault.ts';
import type { Machine } from '../analysis/machine.ts';

/** A control plane needs the container runtime, the kubelet, etcd and the API server, in this order. The first one that fails is the one to fix. */
export default hostCheck({
	id: 'host/component-down',
	title: 'Component is not working',
	remedy: 'Read the end of its log. If the node has just started, diagnose again in two minutes.',
	severity: 'error',
	layer: 'workloads',
	reads: ['processes'],
	*faults(machine) {
		for (const component of brokenOn(machine.state)) {
			const isStarting = conditionOf(component, machine.state) === 'starting';
			yield { message: conditionInWords(component, machine), component, severity: isStarting ? 'warning' : 'error' };
		}
	},
});

export function conditionInWords(one: HostComponent, { name, state }: Machine): string {
	const { component, process, health } = one;
	if (findHistory(one, state).state === 'crash-loop') {
		return process
			? t('{0} on {1} is in a crash loop, although it is running right now.', component, name)
			: t('{0} on {1} is in a crash loop.', component, name);
	}
	if (health?.url === '') {
		return t('{0} on {1} is not working: {2}', component, name, wholeMessage(health.detail));
	}
	if (!process) {
		return t('{0} on {1} is not running.', component, name);
	}
	if (health && refusesProbe(one, state)) {
		return t('{0} on {1} refuses the kubelet probe at {2}.', component, name, health.url);
	}
	if (health && isUnhealthy(health)) {
		return t(
			'{0} on {1} is running, but {2} fails: {3}',
			component,
			name,
			health.url,
			health.detail.replaceAll('\n', ', ') || health.outcome,
		);
	}
	return conditionOf(one, state) === 'starting'
		? t('{0} on {1} is not ready yet.', component, name)
		: t('{0} on {1} is running, but not working.', component, name);
}
