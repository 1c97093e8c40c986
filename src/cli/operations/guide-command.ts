import { Argument, Command } from 'commander';
import { t } from '../../base/localize.ts';
import { distributions, guidance, type Distribution } from '../../operations/maintenance/distributions.ts';
import { print } from '../print.ts';

/** Prints the commands for clusters whose etcd is managed by another tool. Sends no requests. */
export function guideCommand(exit: (code: number) => void): Command {
	return new Command('guide')
		.description(t('Print etcd maintenance commands for K3s, RKE2, Talos, OpenShift, Cluster API or VKS, with reasons'))
		.addArgument(new Argument('<distribution>', t('Kubernetes distribution of the cluster')).choices(distributions))
		.action(async (distribution: Distribution) => {
			await print(guidance(distribution));
			exit(0);
		});
}
