import { commands, env, window } from 'vscode';
import { t } from '../../base/localize.ts';
import { RoleRequired } from '../../connect/role-required.ts';
import { CertificateRequired } from '../../operations/in-pods.ts';
import type { Button } from './plan-buttons.ts';

type MakeButton = (label: string, work: () => PromiseLike<unknown>, more: Partial<Button>) => Button;

/** The next steps if a plan lacks access to the etcd of the context with this key. Empty for other errors. */
export function accessButtons(error: unknown, key: string, button: MakeButton, retry: Button | undefined): Button[] {
	const chooseCertificates = async () => {
		if (await commands.executeCommand('quorum.chooseEtcdCertificates', key)) {
			retry?.press();
		}
	};
	const certificates = (isMain: boolean) =>
		button(t('Set etcd Client Certificates…'), chooseCertificates, { isMain, isRepeatable: true });
	if (error instanceof RoleRequired) {
		const copy = () => copyRole(error.role);
		return [button(t('Copy Missing RBAC Role'), copy, { isMain: true, isRepeatable: true }), certificates(false)];
	}
	return error instanceof CertificateRequired ? [certificates(true)] : [];
}

async function copyRole(role: string): Promise<void> {
	await env.clipboard.writeText(role);
	void window.showInformationMessage(t('The role was copied. Send it to the person who grants permissions.'));
}
