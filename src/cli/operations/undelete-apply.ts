import type { Deletions } from '../../backup/node/undelete.ts';
import { t } from '../../base/localize.ts';
import { shellCommand } from '../../base/shell/shell-command.ts';
import { choiceOf, kubernetesHost, withKubeconfig, type KubernetesFlags } from '../kubernetes-flags.ts';
import { notify, showStatus } from '../print.ts';
import type { OperationFlags } from './flags.ts';
import { operateOnApiServer } from './operate.ts';
import { demandCluster } from './terminal-host.ts';

export interface ApplyFlags extends KubernetesFlags, OperationFlags {
	readonly encryptionProviderConfig?: string;
	readonly otherCluster?: boolean;
}

/** Restores deleted objects to a cluster. Returns the exit code of a plan. */
export async function applyDeletions(deletions: Deletions, given: ApplyFlags): Promise<number> {
	const flags = await withKubeconfig(given);
	const { prepareUndelete } = await import('../../operations/run/kubernetes/prepare-undelete.ts');
	const host = kubernetesHost();
	const prepared = await prepareUndelete(deletions, choiceOf(flags), {
		...host,
		timeoutMs: flags.timeout,
		encryptionProviderConfig: flags.encryptionProviderConfig,
		progress: showStatus,
		// --yes approves the plan, not this.
		confirmOtherCluster: async (warning, cluster) => {
			demandCluster({ cluster }, flags.cluster);
			if (!flags.otherCluster) {
				notify(warning, t('Select the right cluster with --context, or add --other-cluster to restore to this one.'));
			}
			return flags.otherCluster ?? false;
		},
	}).finally(() => {
		showStatus('');
		host.done();
	});
	switch (prepared.outcome) {
		case 'plan':
			return operateOnApiServer(flags, prepared.plan);
		case 'nothing':
			notify(...prepared.notes, t('Nothing to restore.'));
			return deletions.found.length > 0 && prepared.isComplete ? 0 : 2;
		case 'rejected': {
			const options = shellCommand(prepared.rejected.flatMap(({ label }) => ['--exclude', label]));
			notify(
				...prepared.rejected.map(({ label, why }) => `${label}: ${why}`),
				t('The dry run failed. Fix the cause, or restore the other objects by adding: {0}', options),
			);
			break;
		}
		case 'refused':
			break;
	}
	notify(t('No changes were made.'));
	return 2;
}
