import { Command } from 'commander';
import { t } from '../../base/localize.ts';
import { readDocument } from '../../base/node/read-file.ts';
import {
	choiceOf,
	kubernetesHost,
	withKubeconfig,
	withKubernetesFlags,
	type KubernetesFlags,
} from '../kubernetes-flags.ts';
import { withApprovalFlags, type OperationFlags } from './flags.ts';
import { operateOnApiServer } from './operate.ts';

export function grantCommand(exit: (code: number) => void): Command {
	const command = new Command('grant')
		.description(t('Create the role with the permissions that a diagnosis lacked'))
		.argument('<file>', t('the report as JSON, or the manifest from its text'));
	return withApprovalFlags(withKubernetesFlags(command)).action(
		async (file: string, given: KubernetesFlags & OperationFlags) => {
			const { grantPlan, rolesIn } = await import('../../operations/maintenance/grant-role.ts');
			const roles = rolesIn(await readDocument(file));
			const { readPlanCluster } = await import('../../operations/run/kubernetes/plan-cluster.ts');
			const flags = await withKubeconfig(given);
			const choice = choiceOf(flags);
			const host = kubernetesHost();
			const cluster = await readPlanCluster(choice, { ...host, timeoutMs: flags.timeout }).finally(() => host.done());
			const kubectl = Object.entries({ kubeconfig: choice.file, context: cluster.name }).flatMap(([name, value]) =>
				value === undefined ? [] : [`--${name}`, value],
			);
			exit(await operateOnApiServer(flags, grantPlan(cluster, roles, kubectl, Date.now())));
		},
	);
}
