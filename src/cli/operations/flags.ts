import { Option, type Command } from 'commander';
import { t } from '../../base/localize.ts';
import { variableOf } from '../etcdctl-flags.ts';
import { withConnectionFlags, type ConnectionFlags } from '../flags.ts';
import { notify } from '../print.ts';

export interface OperationFlags extends ConnectionFlags {
	readonly dryRun?: boolean;
	readonly yes?: boolean;
	readonly cluster?: string;
	readonly unlock?: boolean;
	readonly byHandDone?: boolean;
	readonly kubeconfig?: string;
	readonly context?: string;
	readonly route?: 'exec' | 'direct';
	readonly from?: string;
}

/** For a plan that keeps one copy of the data, and gives up another. */
export function withSourceFlag(command: Command): Command {
	return command.option('--from <member>', t('member that has the right data, if no majority decides that'));
}

/** Options of every command that can change a cluster. */
export function withOperationFlags(command: Command): Command {
	return withApprovalFlags(
		withConnectionFlags(command)
			.option('--kubeconfig <file>', t('connect to the etcd pods of this cluster through its API server'))
			.option('--context <name>', t('kubeconfig context (default: the current context)'))
			.addOption(
				new Option(
					'--route <route>',
					t(
						'with a kubeconfig: exec runs etcdctl in the etcd pods, direct uses port-forwards (default: exec if etcd requires a client certificate and none is given)',
					),
				).choices(['exec', 'direct']),
			)
			.option('--by-hand-done', t('treat the first manual step as completed')),
	).hook('preAction', () => announceVariables(command.opts<OperationFlags>()));
}

/** A variable in the shell must not choose the cluster of a change, or turn off its verification, unnoticed. */
function announceVariables(flags: OperationFlags): void {
	const { fromVariables = [], connection, kubeconfig, context } = flags;
	const deciding = [
		...(flags.discoverySrv === undefined ? ['endpoints'] : ['discoverySrv', 'discoverySrvName']),
		...(flags.insecureSkipTlsVerify ? ['insecureSkipTlsVerify'] : []),
	].filter(option => fromVariables.includes(option));
	if (deciding.length > 0 && (connection ?? kubeconfig ?? context) === undefined && !('hosts' in flags)) {
		notify(t('Using {0} from the environment.', deciding.map(variableOf).join(', ')));
	}
}

export function withApprovalFlags(command: Command): Command {
	return command
		.option('--dry-run', t('print the plan without executing it'))
		.option('--yes', t('do not ask for confirmation; requires --cluster'))
		.option('--cluster <name>', t('expected connection name or cluster ID; exits with code 2 if it does not match'))
		.option('--unlock', t('allow this run to change the cluster even if the connection is read-only'));
}
