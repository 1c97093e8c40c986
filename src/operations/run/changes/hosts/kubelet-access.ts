import type { Run } from '../../../../app/diagnosis.ts';
import { ExpectedError } from '../../../../base/errors.ts';
import { t } from '../../../../base/localize.ts';
import { shellCommand } from '../../../../base/shell/shell-command.ts';
import { runScript } from '../../../../host/node/ask-host.ts';
import {
	grantsKubelets,
	kubeletBinding,
	needsKubeletBinding,
} from '../../../../kubernetes/analysis/roles/kubelet-binding.ts';
import type { MachineChange } from '../../../../model/changes/machine-change.ts';
import type { NodeLogin } from '../node-login.ts';

const createBinding = shellCommand([
	...['kubectl', 'create', 'clusterrolebinding', kubeletBinding],
	...['--clusterrole=system:kubelet-api-admin', '--user=kube-apiserver-kubelet-client'],
]);

/** Throws `ExpectedError` if the kubeadm of the node would issue a certificate with which the kubelets deny the API server. */
export async function demandKubeletAccess(
	{ shell }: Pick<NodeLogin, 'shell'>,
	changes: readonly MachineChange[],
	{ collected: { facts } }: Run,
): Promise<void> {
	const change = changes
		.filter(each => each.kind === 'remake-credentials')
		.find(({ phase }) => phase[1] === 'apiserver-kubelet-client');
	if (!change) {
		return;
	}
	const { version } = change.settings;
	// While the API server is down, only the release of the cluster tells.
	const isBound = facts.clusterRoleBindings?.objects.some(grantsKubelets) ?? needsKubeletBinding(version);
	if (isBound) {
		return;
	}
	const own = (await runScript(shell, 'kubeadm version -o short', [])).trim();
	if (!needsKubeletBinding(own)) {
		return;
	}
	const reason = t(
		'kubeadm {0} on {1} would issue apiserver-kubelet-client without its group, so kubectl logs and exec would fail. No changes were made.',
		own,
		change.host,
	);
	const advice = facts.clusterRoleBindings
		? t('Create the binding that replaces the group, and try again: {0}', createBinding)
		: t('Install kubeadm {0} on that node, and try again.', version);
	throw new ExpectedError(`${reason}\n${advice}`);
}
