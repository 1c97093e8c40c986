import { defaultSettings, paramsOf } from '../../engine/check.ts';
import { brokenOn, needsOf, withDependents } from '../../host/analysis/condition.ts';
import { filesOf, type Machine } from '../../host/analysis/machine.ts';
import { hostChecks } from '../../host/checks/index.ts';
import { explainComponent } from '../../host/reasons/explain-component.ts';
import { isOfOwnSetup } from '../../host/reasons/explain-host.ts';
import type { HostComponent, HostReply } from '../../model/host.ts';

/**
 * What was read on a host, with only the programs that still fail for a fault of their own. The others can have shown the
 * effects of the fault that was repaired. Undefined if there is none.
 */
export function keepOtherFaults(
	host: HostReply,
	recovered: readonly string[],
	failing: readonly string[],
): HostReply | undefined {
	if (!('state' in host)) {
		return undefined;
	}
	const { state } = host;
	const gone = state.components.filter(({ component }) => recovered.includes(component));
	const broken = brokenOn(state);
	const repaired = gone.filter(one => broken.includes(one));
	const faulty = state.components.filter(
		one => failing.includes(one.component) && !gone.includes(one) && hasOwnFault(one, repaired, host),
	);
	if (faulty.length === 0) {
		return undefined;
	}
	// The kubelet logs why it does not start a pod.
	const needs = faulty.flatMap(one => needsOf(one, state)).filter(one => !broken.includes(one));
	const components = state.components.filter(one => [...faulty, ...needs].includes(one) && !gone.includes(one));
	const outdated = new Set(gone.flatMap(one => filesOf(one, state)));
	const files = state.files.filter(file => !outdated.has(file));
	const kubeconfigs = state.kubeconfigs.map(({ health: _outdated, ...kubeconfig }) => kubeconfig);
	return { ...host, state: { ...state, components, files, kubeconfigs, isReduced: true } };
}

/** Programs that fail together return one after the other, and their symptoms end in any order. */
function hasOwnFault(one: HostComponent, recovered: readonly HostComponent[], machine: Machine): boolean {
	const { state } = machine;
	if (withDependents([one], state).some(each => recovered.includes(each))) {
		return false;
	}
	const faults = hostChecks
		.flatMap(check => [...check.faults(machine, paramsOf(check, defaultSettings), [machine])])
		.map(({ breaks = [], disables = [] }) => [...breaks, ...disables])
		.filter(stopped => stopped.includes(one));
	if (faults.length > 0) {
		return faults.some(stopped => !stopped.some(each => recovered.includes(each)));
	}
	if (!withDependents(recovered, state).includes(one)) {
		return true;
	}
	const explanation = explainComponent(one, machine, undefined, []);
	return explanation !== undefined && isOfOwnSetup(explanation);
}
