import type { HostComponent } from '../../model/host.ts';
import type { HostFacts } from '../host-facts.ts';
import { defined, healthAt, logOf } from './answers.ts';
import { serviceNamed } from './components.ts';

/** Below the data directory. Source: reference/logging.md of rke2-docs. */
const logFiles = { containerd: 'agent/containerd/containerd.log', kubelet: 'agent/logs/kubelet.log' };

/** The time of a file is in whole seconds. */
const roundingMs = 1000;

/** The programs that a running RKE2 has started itself. One that it has not tried to start yet is not to blame for anything. */
export function readRke2Children(
	facts: HostFacts,
	{ process: parent }: HostComponent,
	root: string,
	hasOwnRuntime: boolean,
): HostComponent[] {
	const names = hasOwnRuntime ? (['containerd', 'kubelet'] as const) : (['kubelet'] as const);
	return (parent ? names : []).flatMap(component => {
		const { process } = serviceNamed(facts, component, []) ?? {};
		const log = logOf(facts, 'journal', `${root}/${logFiles[component]}`);
		if ((log?.writtenAt ?? 0) + roundingMs < (parent?.startedAt ?? 0) && !process) {
			return [];
		}
		const flags = process?.flags ?? {};
		const isProbed = component === 'kubelet' && process && flags['healthz-port'] === undefined;
		const health = isProbed ? healthAt(facts, 'http://127.0.0.1:10248/healthz') : undefined;
		return [defined({ component, supervisor: 'service', manifests: [], flags, paths: [], process, health, log })];
	});
}
