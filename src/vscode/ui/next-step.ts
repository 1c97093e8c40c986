import { ExpectedError, type NextStep } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { ProbeError } from '../../net/request-failure.ts';
import type { Cluster } from '../clusters/cluster.ts';
import type { FindingAction } from '../findings/finding-action.ts';
import { ErrorWithAction } from './error-with-action.ts';

/** The command that failed. */
export type FailedCommand = Pick<FindingAction, 'command' | 'args'>;

/** The button for an error. Without `cluster`, its command asks for one. Without `failed`, the error is that of a plan. */
export function findNextAction(error: unknown, cluster?: Cluster, failed?: FailedCommand): FindingAction | undefined {
	if (error instanceof ErrorWithAction) {
		return error.action;
	}
	if (!(error instanceof ExpectedError)) {
		return undefined;
	}
	const step = error.next ?? guessNextStep(error, failed);
	if (step === 'start-again') {
		return failed && { title: t('Try Again'), ...failed };
	}
	return step && listActions(cluster)[step];
}

function guessNextStep(error: ExpectedError, failed: FailedCommand | undefined): NextStep | undefined {
	if (!failed || error instanceof ProbeError) {
		return 'diagnose';
	}
	// A command without arguments has asked the user, who can answer differently.
	return failed.args.length === 0 ? 'start-again' : undefined;
}

function listActions(cluster: Cluster | undefined): Record<Exclude<NextStep, 'start-again'>, FindingAction> {
	const args = cluster ? [cluster.key] : [];
	const settings = 'workbench.action.openSettings';
	return {
		'add-connection': { title: t('Add Connection…'), command: 'quorum.addConnection', args: [] },
		'add-kubeconfig': { title: t('Add Kubeconfig…'), command: settings, args: ['quorum.kubeconfigs'] },
		'check-nodes': { title: t('Check the Nodes…'), command: 'quorum.checkNodes', args },
		diagnose: { title: t('Diagnose etcd'), command: 'quorum.diagnoseEtcd', args },
		'edit-connection':
			cluster?.access.kind === 'context'
				? { title: t('Choose etcd Certificates…'), command: 'quorum.chooseEtcdCertificates', args }
				: { title: t('Edit Connection…'), command: 'quorum.editConnection', args },
		'open-database': { title: t('Open etcd Database…'), command: 'quorum.openEtcdDatabase', args: [] },
		'open-folder': { title: t('Open Folder…'), command: 'vscode.openFolder', args: [] },
		'open-settings': { title: t('Open Settings'), command: settings, args: ['quorum.'] },
		'open-workspace-settings': {
			title: t('Open Settings'),
			command: 'workbench.action.openWorkspaceSettingsFile',
			args: [],
		},
		'resume-plan': { title: t('Resume…'), command: 'quorum.resumePlan', args: [] },
		'trust-workspace': { title: t('Manage Workspace Trust'), command: 'workbench.trust.manage', args: [] },
	};
}
