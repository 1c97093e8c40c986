import { t } from '../../base/localize.ts';
import type { LogExplanation } from '../../logs/explain.ts';
import { findMatchingWarning } from '../../logs/start-failure.ts';
import { runtimes } from '../../model/dependencies/programs.ts';
import type { FileErrors } from '../../model/derived-facts.ts';
import type { HostComponent } from '../../model/host.ts';
import { refusesProbe } from '../analysis/condition.ts';
import { locateOn } from '../analysis/locate.ts';
import { agentOf, componentIn, placeOfFlag, type Machine } from '../analysis/machine.ts';
import { explainRefusedProbe, findRefusedStatus } from '../analysis/probe-failure.ts';
import { byHand, startAgain } from '../analysis/steps.ts';
import { explainFile, findErrorsOf } from './explain-file.ts';
import { fromLog } from './explain-log.ts';
import { accessFails, type Reason } from './explanation.ts';

/** Of the kubelet about one pod. */
const lastLines = 10;

/** An API server that starts replies with 403 until it has read the roles, and etcd adds its pages late. */
export function explainProbe(one: HostComponent, machine: Machine, isStarting: boolean): Reason | undefined {
	const { component, health: { detail = '' } = {}, flags } = one;
	if (!one.process || !refusesProbe(one, machine.state)) {
		return undefined;
	}
	const status = findRefusedStatus(detail);
	const isForbidden = status === 403;
	const lacksRbac = isForbidden && component === 'kube-apiserver' ? withoutRbac(machine) : undefined;
	if (lacksRbac || (isStarting && status !== 401)) {
		return lacksRbac;
	}
	const reason = explainRefusedProbe(detail, component, flags);
	const found = reason && fromLog(reason, one, machine);
	// The kubelet replaces the pod after the edit.
	return found && { ...found, evidence: [], steps: found.steps.filter(({ kind }) => kind === 'manual') };
}

/** Without RBAC, the API server denies the controllers and the probes of the kubelet. */
export function withoutRbac(machine: Machine): Reason | undefined {
	const server = componentIn(machine.state, 'kube-apiserver');
	const modes = server?.flags['authorization-mode'];
	return server && modes !== undefined && !modes.includes('RBAC')
		? {
				...accessFails(),
				key: 'authorization-mode',
				layer: 'api-server',
				because: t('--authorization-mode of the API server is {0}, without RBAC', modes),
				location: locateOn(machine, placeOfFlag(server, machine.state, 'authorization-mode')),
				steps: [byHand(machine, t('Add RBAC to this flag.')), ...startAgain(server, machine)],
			}
		: undefined;
}

/** By a warning of lint about its files or those of the runtime, if its log, its events or the kubelet show that effect. */
export function explainByWarning(
	one: HostComponent,
	machine: Machine,
	lint: FileErrors | undefined,
	{ lastError }: LogExplanation,
	events: readonly string[],
): Reason | undefined {
	const { state } = machine;
	const isPod = one.supervisor === 'static-pod';
	const [agent, runtime] = isPod ? [agentOf(state), componentIn(state, ...runtimes)] : [];
	const ofKubelet = agent?.log?.lines.filter(line => line.includes(`/${one.component}-`)).slice(-lastLines) ?? [];
	const seen = [...(lastError === undefined ? [] : [lastError]), ...events, ...ofKubelet];
	for (const owner of runtime ? [one, runtime] : [one]) {
		const found = findMatchingWarning(findErrorsOf(owner, machine, lint?.warnings ?? []), seen);
		if (found) {
			return explainFile(found.error, found.line, owner, machine);
		}
	}
	return undefined;
}
