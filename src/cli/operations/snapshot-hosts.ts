import { resolve } from 'node:path';
import type { Command } from 'commander';
import { listLogins } from '../../app/nodes/node-choice.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { ClusterState } from '../../operations/cluster-state.ts';
import { terminalHost } from '../terminal.ts';

export interface SnapshotHostFlags {
	readonly ssh?: string[];
	readonly sshConfig?: string;
}

/** For a plan that saves a snapshot. */
export function withSnapshotHostFlags(command: Command): Command {
	return command
		.option(
			'--ssh <host...>',
			t(
				'control plane nodes from which to download a snapshot that etcdctl saves in a pod: HOST, USER@HOST or HOST:PORT',
			),
		)
		.option('--ssh-config <file>', t('SSH configuration file to use instead of ~/.ssh/config'));
}

export async function withSnapshotHosts(
	state: ClusterState,
	{ ssh, sshConfig }: SnapshotHostFlags,
): Promise<ClusterState> {
	if (ssh === undefined) {
		if (sshConfig !== undefined) {
			throw new ExpectedError(t('--ssh-config requires --ssh.'));
		}
		return state;
	}
	const { readNodeChoice } = await import('../node-choice.ts');
	const { withNodeHosts } = await import('../../operations/run/snapshots/find-node-hosts.ts');
	// The plan can be resumed in another working directory.
	const choice = await readNodeChoice({ ssh, ...(sshConfig !== undefined && { sshConfig: resolve(sshConfig) }) });
	const host = terminalHost();
	try {
		return await withNodeHosts(state, listLogins(choice), host.signal);
	} finally {
		host.done();
	}
}
