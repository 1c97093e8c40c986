import { Command, Option } from 'commander';
import { t } from '../../base/localize.ts';
import { timeout } from '../flags.ts';
import type { ApplyFlags } from './apply-file.ts';
import { withApprovalFlags } from './flags.ts';

const readingCommands = [
	"  kubectl -n kube-system get configmap kubeadm-config -o jsonpath='{.data.ClusterConfiguration}' >kubeadm.yaml",
	"  kubectl -n kube-system get configmap kubelet-config -o jsonpath='{.data.kubelet}' >kubelet.yaml",
];

export function applyCommand(exit: (code: number) => void): Command {
	const command = new Command('apply')
		.description(t('Roll out a kubeadm file to a running cluster, one node at a time'))
		.argument('<file>', t('file with a ClusterConfiguration, a KubeletConfiguration, or both'))
		.addOption(
			new Option('--ssh <host...>', t('nodes of the cluster: HOST, USER@HOST or HOST:PORT')).conflicts('hosts'),
		)
		.option('--hosts <file>', t('like --ssh, with the hosts in the hosts.json of `quorum recover`'))
		.option('--ssh-config <file>', t('SSH configuration file to use instead of ~/.ssh/config'))
		.addOption(new Option('--timeout <duration>', t('time limit per member')).argParser(timeout).default(5000, '5s'))
		.addHelpText('after', () => {
			const start = t(
				'A setting that a document in the file leaves out is removed. So start from what the cluster has:',
			);
			return `\n${start}\n${readingCommands.join('\n')}`;
		});
	return withApprovalFlags(command).action(async (path: string, flags: ApplyFlags) => {
		const { applyFile } = await import('./apply-file.ts');
		exit(await applyFile(path, flags));
	});
}
