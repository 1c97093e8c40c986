import { shellCommandOf } from '../../base/shell/shell-command.ts';
import type { EtcdQuestion } from '../etcd-call.ts';
import type { Condition, EtcdCondition, SshCondition, Step } from '../plan.ts';
import type { ActHost } from './act-host.ts';
import type { HostScript } from './host-script.ts';

/** Copying a large database takes minutes. */
export const copyMs = 30 * 60_000;
export const commandMs = 60_000;
/** Time to load the database and elect a leader; the kubelet checks for manifests every 20 s. */
export const startMs = 5 * 60_000;

/** `unpack` prints the file of the script, if that is packed. */
export function onHost(host: ActHost, script: HostScript, unpack?: string): Pick<Step, 'action' | 'command'> {
	return {
		action: { kind: 'ssh', host: host.name, ...script },
		command: `# ${host.name}\n${shellCommandOf({ ...script, unpack })}`,
	};
}

export function condition(host: ActHost, script: HostScript, holds: string, fails: string): SshCondition {
	return { kind: 'ssh', host: host.name, ...script, holds, fails };
}

export function etcdCondition(endpoints: readonly string[], question: EtcdQuestion): EtcdCondition {
	return { kind: 'etcd', endpoints, question };
}

export function allOf(...conditions: readonly Condition[]): Condition {
	return { kind: 'all', conditions };
}

/** For a step that only waits for its postcheck. */
export function noAction({ name }: Pick<ActHost, 'name'>): Step['action'] {
	return { kind: 'ssh', host: name, argv: ['true'] };
}

export function inPart(part: string, steps: readonly Step[]): Step[] {
	return steps.map(step => ({ ...step, part }));
}

export function namesOf(hosts: readonly Pick<ActHost, 'name'>[]): string {
	return hosts.map(({ name }) => name).join(', ');
}
