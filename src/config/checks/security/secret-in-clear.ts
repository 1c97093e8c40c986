import { configCheck } from '../../analysis/config-check.ts';
import { problemAt, textsAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';

const secrets: Readonly<Record<string, readonly string[]>> = {
	k3s: ['token', 'agent-token', 'etcd-s3-secret-key', 'etcd-s3-session-token'],
	'recovery-hosts': [
		'*.password',
		'*.passphrase',
		'*.ssh.password',
		'*.ssh.passphrase',
		'*.vmtools.vcenter_password',
		'*.vmtools.guest_password',
	],
	talos: [
		'machine.token',
		'machine.ca.key',
		'cluster.ca.key',
		'cluster.secret',
		'cluster.aescbcEncryptionSecret',
		'cluster.secretboxEncryptionSecret',
		'cluster.etcd.ca.key',
		'cluster.serviceAccount.key',
		'cluster.aggregatorCA.key',
	],
};

/** Anyone who can read the file can use the credential. Files in version control keep it forever. */
export default configCheck({
	id: 'config/secret-in-clear',
	title: 'Secret is stored in plain text',
	remedy: 'Keep the file out of version control, or move the secret to a separate file or a secret store.',
	severity: 'info',
	kinds: Object.keys(secrets),
	*each(root) {
		for (const site of textsAt(root, ...(secrets[root.document.kind] ?? []))) {
			yield problemAt(site, t('Anyone who can read this file can use the secret.'));
		}
	},
});
