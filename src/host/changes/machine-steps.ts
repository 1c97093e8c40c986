import { t } from '../../base/localize.ts';
import { allNamesOf } from '../../base/name-list.ts';
import { onHost, type Step } from '../../model/action.ts';
import type { AccessChange, KernelChange, MachineChange, ServiceChange } from '../../model/changes/machine-change.ts';
import type { HostComponent } from '../../model/host.ts';
import { agentOf, componentIn, isChildOfRke2, type Machine } from '../analysis/machine.ts';
import { run, startAgain, starting, unitOf } from '../analysis/steps.ts';
import { workOf } from './machine-work.ts';

/** The steps for changes to one host: each change, then the start of their components. */
export function stepsOfMachineChanges(changes: readonly MachineChange[], machine: Machine): Step[] {
	const own = changes.map(change => writeStep(change, machine));
	const starts = changes.flatMap(change => (change.kind === 'run-service' ? [] : listStarts(change, machine)));
	return [...own, ...new Map(starts.map(step => [JSON.stringify(step), step])).values()];
}

/** The change that makes a service run, also after a boot. */
export function startOf(service: HostComponent, { name }: Machine): ServiceChange {
	const state = service.unit?.enabled;
	return {
		kind: 'run-service',
		host: name,
		components: [service.component],
		action: service.process ? 'restart' : 'start',
		...((state === 'disabled' || state === 'masked') && { turnedOff: { unit: unitOf(service), state } }),
	};
}

function writeStep(change: MachineChange, machine: Machine): Step {
	const step = change.kind === 'run-service' ? writeServiceStep(change, machine) : writeWorkStep(change, machine);
	return { ...step, changes: [change] };
}

function writeWorkStep(change: Exclude<MachineChange, ServiceChange>, machine: Machine): Step {
	const step = run(machine, describe(change), ...workOf(change).commands);
	// The kubelet starts the pod as soon as it sees the manifest.
	return change.kind === 'move-manifests' && change.isReturn ? starting(step) : step;
}

function writeServiceStep(change: ServiceChange, machine: Machine): Step {
	const { commands } = workOf(change);
	const [one] = componentsOf(change, machine);
	if (change.action === 'resume' || !one) {
		return starting(run(machine, t('Resume the process.'), ...commands));
	}
	const unit = unitOf(one);
	if (change.action === 'restart') {
		const [restart] = one.supervisor === 'service' ? startAgain(one, machine) : endPod(one, machine);
		return restart ?? restartMember(one, machine);
	}
	const isMember = ['etcd', 'k3s', 'rke2'].includes(one.component);
	// A member is ready only once its cluster has quorum.
	const waiting = isMember ? ['--no-block'] : [];
	const text = isMember
		? t('Start {0}, unless it was stopped for maintenance, for a recovery, or because its data is damaged.', unit)
		: t('Start {0}, unless it was stopped for maintenance or a recovery.', unit);
	return starting(run(machine, text, ...commands, ['systemctl', 'start', ...waiting, unit]));
}

function componentsOf({ components }: MachineChange, { state }: Machine): HostComponent[] {
	return components.flatMap(name => componentIn(state, name) ?? []);
}

function listStarts(change: MachineChange, machine: Machine): Step[] {
	return componentsOf(change, machine).flatMap(one => {
		// An API server that fails ends by itself.
		const keepsOldFiles = one.process && (one.component !== 'kube-apiserver' || one.health?.outcome === 'ok');
		if (change.kind === 'move-manifests' || one.supervisor === 'service' || !keepsOldFiles) {
			return startService(one, machine);
		}
		return endPod(one, machine).map(step => ({ ...step, isPartOfChange: true as const }));
	});
}

/** For a pod, that is the kubelet. To enable a unit is a change of its own. */
function startService(one: HostComponent, machine: Machine): Step[] {
	const isOwn = one.supervisor === 'service' && !isChildOfRke2(one, machine.state);
	const service = isOwn ? one : agentOf(machine.state);
	if (!service) {
		return [];
	}
	const [step = restartMember(service, machine)] = startAgain(one, machine);
	const change = startOf(service, machine);
	const isEnabled = change.turnedOff && step.calls?.some(({ args }) => args.includes('enable'));
	return [isEnabled ? { ...step, changes: [change] } : { ...step, isPartOfChange: true }];
}

function restartMember(service: HostComponent, machine: Machine): Step {
	const unit = unitOf(service);
	const calls = [onHost('systemctl', 'restart', '--no-block', unit)];
	return starting({ kind: 'run', text: t('Restart {0}.', unit), host: machine.name, calls, effect: 'interrupts' });
}

function endPod({ component, process }: HostComponent, machine: Machine): Step[] {
	const text = t('Stop the {0} process. The kubelet starts it again.', component);
	const effect = component === 'etcd' && { effect: 'interrupts' as const };
	return process ? [starting({ ...run(machine, text, ['kill', String(process.pid)]), ...effect })] : [];
}

function describe(change: Exclude<MachineChange, ServiceChange>): string {
	switch (change.kind) {
		case 'set-access':
			return describeAccess(change);
		case 'move-manifests':
			return change.isReturn
				? t('Move {0} back, unless a recovery or an upgrade is in progress.', allNamesOf(change.paths))
				: t('Move the copy out of the manifest folder.');
		case 'set-kernel-parameter':
			return describeParameter(change);
		case 'remake-credentials':
			return t('Reissue {0} from the cluster CA.', allNamesOf(change.paths));
		case 'restore-authority':
			return t('Restore {0} from the copy in {1}. The commands verify it first.', change.path, change.source);
		case 'restore-certificate':
			return t('Restore the earlier {0}. The commands first verify that it matches its key.', change.path);
		case 'set-route':
			return change.action === 'add'
				? t(
						'Add the route {0}. It lasts until the next reboot, so also add it to the network configuration.',
						change.route.join(' '),
					)
				: t('Delete the route {0}.', change.route.join(' '));
	}
}

function describeAccess({ path, owner, group }: AccessChange): string {
	if (owner !== undefined) {
		return t('Make {0} the owner of {1}.', owner, path);
	}
	return group === undefined
		? t('Give the owner of {0} access to it.', path)
		: t('Give the group {0} read access to {1}.', group, path);
}

function describeParameter({ name, value, wrongFiles = [], newFile }: KernelChange): string {
	const files = newFile === undefined ? wrongFiles : [...wrongFiles, newFile];
	return files.length > 0
		? t('Set {0} to {1}, also in {2} for the next boot.', name, value, allNamesOf(files))
		: t('Set {0} to {1}. If it changes again after a boot, set it in /etc/sysctl.d.', name, value);
}
