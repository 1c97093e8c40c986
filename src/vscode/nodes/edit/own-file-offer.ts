import { commands, window, type Uri } from 'vscode';
import { t } from '../../../base/localize.ts';
import { isInNodeFolder } from '../../../config/analysis/relevance.ts';
import type { App } from '../../app.ts';
import { isThisMachineNode, thisMachineKey } from '../this-machine.ts';

/** Where kubeadm and the packages of etcd put their configuration. */
const usualPaths = [
	/^\/var\/lib\/kubelet\/(?:config\.yaml|kubeadm-flags\.env)$/,
	/^\/etc\/(?:default|sysconfig)\/(?:etcd|kubelet)$/,
	/^\/etc\/(?:etcd\/)?etcd[^/]*\.(?:conf|env|ya?ml)$/,
	/^\/(?:etc|lib|usr\/lib)\/systemd\/system\/(?:etcd|kubelet)\.service(?:\.d\/[^/]+\.conf)?$/,
];

const offered = new Set<string>();

export async function configuresThisNode({ session }: App, path: string): Promise<boolean> {
	const run = session.latest(thisMachineKey);
	if (run?.readableFiles?.has(path)) {
		return (await import('./editable-files.ts')).findEditableFile(run, path) !== undefined;
	}
	const isUsual = (path.startsWith('/etc/') && isInNodeFolder(path)) || usualPaths.some(each => each.test(path));
	return isUsual && isThisMachineNode();
}

/** Once for each file and window. */
export async function offerPlan(uri: Uri): Promise<void> {
	if (offered.has(uri.path)) {
		return;
	}
	offered.add(uri.path);
	const message = t(
		'{0} configures this node. A plan checks your change, and puts the old file back if it fails.',
		uri.path,
	);
	if (await window.showInformationMessage(message, t('Edit with a Plan'))) {
		await window.showTextDocument(uri);
		await commands.executeCommand('quorum.editNodeFile', uri);
	}
}
