import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { quorum, type JsonReport } from './command-line.ts';
import { etcdBinaries } from './etcd-binaries.ts';
import { cleanEnv } from './etcd-member.ts';

/** Flags and variables, and what they must lead to. */
export interface Invocation {
	readonly flags?: readonly string[];
	readonly env?: NodeJS.ProcessEnv;
	/** The name of the member that responds; missing if none does. */
	readonly server?: string;
	/** Each user can read only the key with their name, and `anyone`. Its value is the name of the member. */
	readonly user?: string;
	/** For a documented difference: the member that etcdctl reaches instead. */
	readonly etcdctl?: { readonly server?: string };
}

/** Gives the same flags and variables to etcdctl 3.7, `quorum keys get` and `quorum diagnose`. */
export async function assertParity(
	{ flags = [], env = {}, server, user = 'anyone', etcdctl = { ...(server && { server }) } }: Invocation,
	launcher: readonly string[] = [],
): Promise<void> {
	// etcdctl tries again until its time is over.
	const impatient = etcdctl.server === undefined ? ['--dial-timeout=700ms', '--command-timeout=700ms'] : [];
	const [command = '', ...args] = [...launcher, (await etcdBinaries('3.7')).etcdctl, ...flags, ...impatient];
	const [theirs, keys, diagnosis] = await Promise.all([
		new Promise<{ stdout: string; stderr: string }>(resolve => {
			const options = { env: { ...cleanEnv(), ...env }, timeout: 30_000 };
			execFile(command, [...args, 'get', '--print-value-only', user], options, (_error, stdout, stderr) =>
				resolve({ stdout, stderr }),
			);
		}),
		quorum(['keys', 'get', ...flags, user], env, launcher),
		quorum(['diagnose', ...flags, '--window=0', '--format=json'], env, launcher),
	]);
	assert.deepEqual(
		{ etcdctl: theirs.stdout.trim(), keys: keys.stdout.trim(), diagnose: serverIn(diagnosis.stdout) },
		{ etcdctl: etcdctl.server ?? '', keys: server ?? '', diagnose: server ?? '' },
	);
	assert.doesNotMatch(keys.stderr + diagnosis.stderr, /unknown option|\bbug\b/i);
}

/** The first member that responded, if a read worked. */
export function serverIn(json: string): string {
	const report = json === '' ? undefined : (JSON.parse(json) as JsonReport & { state?: { reads: string } });
	// A single member beside a dead endpoint can be a forced one, so its read is not called a read of the cluster.
	const mayBeForced = report?.causes.some(({ cause }) => cause === 'etcd/forced-new-cluster');
	const hasRead = report?.state?.reads === (mayBeForced ? 'unknown' : 'work');
	return (hasRead && report.members.find(({ reachable }) => reachable)?.name) || '';
}
