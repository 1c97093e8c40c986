import { t } from '../../base/localize.ts';
import { onHost, type ManualStep, type Step } from '../../model/action.ts';
import type { HostComponent } from '../../model/host.ts';
import { agentOf, isChildOfRke2, type Machine } from './machine.ts';

/** Runs commands on the host. Each one is a list of words. */
export function run({ name }: Machine, text: string, ...commands: readonly (readonly string[])[]): Step {
	return { kind: 'run', text, host: name, calls: commands.map(words => onHost(...words)) };
}

/** A person's work on the host, with commands that help with it. */
export function byHand({ name }: Machine, text: string, ...commands: readonly (readonly string[])[]): ManualStep {
	return { kind: 'manual', text, host: name, calls: commands.map(words => onHost(...words)) };
}

/** Marks a step after which a program runs, so that it can be left out if that is not safe. */
export function starting<S extends Step>(step: S): S {
	return { ...step, startsProgram: true };
}

/** Marks a step that restarts the etcd of its host, so that it waits for the voters which the quorum then needs. */
export function interruptingEtcd<S extends Step>(step: S): S {
	return { ...step, effect: 'interrupts' };
}

export function unitOf({ unit, component }: HostComponent): string {
	return unit?.name.replace(/\.service$/, '') ?? component;
}

/** What must precede the start of a unit that was turned off. */
export function enabling(service: HostComponent): string[][] {
	const verbs = { masked: ['unmask', 'enable'], disabled: ['enable'] }[service.unit?.enabled ?? ''] ?? [];
	return verbs.map(verb => ['systemctl', verb, unitOf(service)]);
}

/** Starts a component that does not work, after its fault is fixed. Interrupts no container and no member that runs. */
export function startAgain(component: HostComponent, machine: Machine): Step[] {
	const isChild = isChildOfRke2(component, machine.state);
	const service = component.supervisor === 'service' && !isChild ? component : agentOf(machine.state);
	if (!service) {
		return [];
	}
	const unit = unitOf(service);
	if (isChild) {
		const text = t('Restart {0}. Running containers are not affected.', unit);
		return [starting(run(machine, text, ['systemctl', 'restart', '--no-block', unit]))];
	}
	// These contain a member of etcd, which may be needed for the quorum.
	if (['etcd', 'k3s', 'rke2'].includes(service.component)) {
		const start = ['systemctl', 'start', '--no-block', unit];
		return service.process ? [] : [starting(run(machine, t('Start {0}.', unit), ...enabling(service), start))];
	}
	const text =
		service === component
			? t('Restart {0}. Running containers are not affected.', unit)
			: t('Restart the kubelet so that it starts the pod right away. Running containers are not affected.');
	return [starting(run(machine, text, ...enabling(service), ['systemctl', 'restart', unit]))];
}

/** Follows the edit of a manifest whose pod still runs and holds its ports. */
export function endOldProcess({ process }: HostComponent, machine: Machine): Step[] {
	const text = t('Then kill the old process. A kubelet that has never reached an API server does not stop it.');
	return process ? [starting(byHand(machine, text, ['kill', String(process.pid)]))] : [];
}

/** `systemctl status` shows only these many of the journal. */
const statusLines = 10;

export function readLog({ log, unit }: HostComponent, machine: Machine, text: string): ManualStep {
	if (log?.origin && !(unit && log.lines.length <= statusLines)) {
		return byHand(machine, t('{0} It is in {1}.', text, log.origin.file));
	}
	if (log?.source.startsWith('/') && !log.origin) {
		return byHand(machine, text, ['tail', '-n', '50', log.source]);
	}
	return unit
		? byHand(machine, text, ['journalctl', `--unit=${unit.name}`, '--lines=50', '--no-pager'])
		: byHand(machine, text);
}

export function findFormerData(machine: Machine): ManualStep {
	const text = t(
		'Look for the former data, and delete nothing. If its disk is not mounted or its path has changed, correct that, and skip the next steps.',
	);
	return byHand(machine, text, ['find', '/', '-path', '/proc', '-prune', '-o', '-path', '*/member/snap/db', '-ls']);
}

export function reloadUnits(machine: Machine): Step {
	return run(machine, t('Reload systemd so that it reads the changed unit.'), ['systemctl', 'daemon-reload']);
}
