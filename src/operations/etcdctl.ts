import { shellCommand } from '../base/shell/shell-command.ts';
import type { ClusterState } from './cluster-state.ts';
import { commandInPod, findPod } from './in-pods.ts';

/** For calls that take longer the larger the database is. By default, etcdctl gives up after 5 s. */
export const longTimeout = '--command-timeout=10m';

/** An equivalent etcdctl command for the user; etcdctl prompts for the password. */
export function etcdctl(
	state: Pick<ClusterState, 'etcdctlFlags' | 'exec'>,
	endpoint: string,
	...args: readonly string[]
): string {
	const pod = findPod(state, endpoint);
	return pod
		? commandInPod(pod, [...pod.etcdctl, ...args])
		: shellCommand(['etcdctl', `--endpoints=${endpoint}`, ...state.etcdctlFlags, ...args]);
}

/** Arguments that etcdctl must not read as flags, such as the value `-1`. They go last. */
export function operands(...words: readonly string[]): string[] {
	return words.some(word => word.startsWith('-')) ? ['--', ...words] : [...words];
}

/** A member gets its ID only when it is added, so the command looks it up. */
export function promoteByUrl(
	state: Pick<ClusterState, 'etcdctlFlags' | 'exec'>,
	endpoint: string,
	peerUrl: string,
): string {
	const lookUp = [etcdctl(state, endpoint, 'member', 'list')];
	if (state.etcdctlFlags.some(flag => flag.startsWith('--user='))) {
		// etcdctl asks for the password on standard output.
		lookUp.push('tee /dev/stderr');
	}
	lookUp.push(shellCommand(['grep', '-F', ` ${peerUrl},`]), 'cut -d, -f1');
	const promote = etcdctl(state, endpoint, 'member', 'promote', 'ID').replace(/ID$/, '"$id"');
	return `id=$(${lookUp.join(' | ')})\n${promote}`;
}
