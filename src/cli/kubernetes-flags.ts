import { Option, type Command } from 'commander';
import type { KubernetesHost } from '../app/kubernetes/diagnose.ts';
import type { ClusterChoice } from '../kubernetes/client/open-cluster.ts';
import { t } from '../base/localize.ts';
import { timeout } from './flags.ts';
import { terminalHost } from './terminal.ts';
import { notify } from './print.ts';

/** Options that select a cluster, and its time limit. */
export interface KubernetesFlags {
	readonly kubeconfig?: string;
	readonly context?: string;
	readonly timeout: number;
}

export function withKubernetesFlags(command: Command): Command {
	return command
		.option('--kubeconfig <file>', t('path to the kubeconfig file (default: the files that kubectl uses)'))
		.option('--context <name>', t('kubeconfig context (default: the current context)'))
		.addOption(
			new Option('--timeout <duration>', t('time limit for the first response of the API server'))
				.argParser(timeout)
				.default(5000, '5s'),
		);
}

/** On a node on which kubectl has no kubeconfig, adds that of the node. */
export async function withKubeconfig<F extends KubernetesFlags>(flags: F): Promise<F> {
	return flags.kubeconfig === undefined ? (await import('./default-source.ts')).withKubeconfigOfNode(flags) : flags;
}

export function choiceOf({ kubeconfig, context }: KubernetesFlags): ClusterChoice {
	return { ...(kubeconfig !== undefined && { file: kubeconfig }), ...(context !== undefined && { context }) };
}

/** Output of credential plugins goes to the terminal while they run. */
export const userOfTerminal: Pick<KubernetesHost, 'env' | 'onMessage'> = {
	env: process.env,
	onMessage: text => notify(...text.trimEnd().split('\n')),
};

export function kubernetesHost(): KubernetesHost & { done(): void } {
	return { ...terminalHost(), ...userOfTerminal };
}
