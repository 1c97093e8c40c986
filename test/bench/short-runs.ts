import { join } from 'node:path';
import { run } from '../../scripts/setup/exec.mjs';
import { root } from '../../scripts/setup/paths.mjs';

/** The arguments of each benchmark for a short run. */
export const shortRuns = {
	activation: ['1'],
	backup: [],
	bundle: ['2'],
	diagnose: ['1'],
	'early-cause': [],
	editing: [],
	growth: [],
	'inspect-hash': [],
	'inspect-log': ['.', '1'],
	'inspect-stats': [],
	kubernetes: [],
	'lint-large': [],
	lint: ['1'],
	'live-state': ['--minutes', '0.1'],
	'open-database': [],
	'packed-input': ['1'],
	plans: [],
	release: ['.'],
	snapshot: [],
	'state-db': ['5'],
	window: [],
};

/** These need a kubeadm cluster. */
export const inLab = ['host-read', 'node', 'recovery', 'rollout'];

export function runShortly(name: string, args: readonly string[]): Promise<string> {
	// No registry has etcd-diagnosis, so a program that does nothing is its double.
	const env = { ...process.env, QUORUM_BENCH_SHORT: '1', QUORUM_ETCD_DIAGNOSIS: '/bin/true' };
	return run(process.execPath, [join('bench', `${name}.ts`), ...args], { cwd: root, env });
}
