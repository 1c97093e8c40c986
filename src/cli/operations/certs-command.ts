import { Command, Option } from 'commander';
import { listLogins } from '../../app/nodes/node-choice.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { notify } from '../print.ts';
import { enterWithoutEndpoints } from '../enter.ts';
import { terminalHost } from '../terminal.ts';
import { withApprovalFlags, type OperationFlags } from './flags.ts';
import { operateOnHosts } from './operate.ts';

interface RenewFlags extends OperationFlags {
	readonly ssh?: readonly string[];
	readonly hosts?: string;
	readonly sshConfig?: string;
	readonly kubeletOnly?: boolean;
}

export function certsCommand(exit: (code: number) => void): Command {
	const command = new Command('certs').description(t('Renew the certificates of kubeadm nodes'));
	withApprovalFlags(command.command('renew'))
		.description(t('Back up, renew, restart one node at a time and verify, on this node or over SSH'))
		.addOption(new Option('--ssh <host...>', t('nodes to renew: HOST, USER@HOST or HOST:PORT')).conflicts('hosts'))
		.option('--hosts <file>', t('like --ssh, with the hosts in the hosts.json of `quorum recover`'))
		.option('--ssh-config <file>', t('SSH configuration file to use instead of ~/.ssh/config'))
		.option('--kubelet-only', t('renew only the expired client certificates of kubelets'))
		.action(async (flags: RenewFlags) => exit(await renew(flags)));
	return command;
}

async function renew(flags: RenewFlags): Promise<number> {
	if (flags.sshConfig !== undefined && flags.ssh === undefined && flags.hosts === undefined) {
		throw new ExpectedError(t('--ssh-config requires --ssh or --hosts.'));
	}
	const { readNodeChoice } = await import('../node-choice.ts');
	const { surveyCertificates } = await import('../../operations/run/survey-certificates.ts');
	const { renewalPlan } = await import('../../operations/certificates/renewal-plan.ts');
	const choice = await readNodeChoice(flags);
	const logins = listLogins(choice);
	const terminal = terminalHost();
	const nodes = await surveyCertificates(logins, terminal.signal).finally(() => terminal.done());
	const plan = renewalPlan(nodes, flags.kubeletOnly ?? false, Date.now());
	if (!plan) {
		notify(t("Nothing to renew: no kubelet's client certificate has expired."));
		return 0;
	}
	const secrets = Object.fromEntries(logins.map(({ ssh, secrets: own = {} }) => [ssh.name, own]));
	return operateOnHosts(flags, plan, await enterWithoutEndpoints(flags), { secrets });
}
