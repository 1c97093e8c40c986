import { Command } from 'commander';
import { t } from '../base/localize.ts';
import { wholeNumber } from './flags.ts';
import {
	choiceOf,
	kubernetesHost,
	withKubeconfig,
	withKubernetesFlags,
	type KubernetesFlags,
} from './kubernetes-flags.ts';
import { notify, printLines } from './print.ts';

interface LogFlags extends KubernetesFlags {
	readonly tail: number;
}

export function logsCommand(exit: (code: number) => void): Command {
	const command = new Command('logs')
		.description(t('Follow the logs of all control plane pods, merged by time, until Ctrl-C'))
		.argument('[component...]', t('only these components, such as etcd or kube-apiserver'))
		.option('--tail <number>', t('earlier lines to show for each pod'), wholeNumber, 10);
	return withKubernetesFlags(command).action(async (components: readonly string[], flags: LogFlags) => {
		const { followLogs } = await import('../app/kubernetes/follow-logs.ts');
		await followLogs(choiceOf(await withKubeconfig(flags)), { components, tail: flags.tail }, flags.timeout, {
			...kubernetesHost(),
			onLines: lines => void printLines(lines.map(({ time, pod, text }) => `${time} ${pod} ${text}`)),
			onProblem: (pod, reason) => notify(t('{0}: {1}', pod, reason)),
		});
		exit(0);
	});
}
