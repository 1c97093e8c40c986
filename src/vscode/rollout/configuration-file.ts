import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { readSystemConfig } from '../../kubernetes/analysis/upgrade/node-settings.ts';
import type { KubeObject } from '../../model/kubernetes.ts';
import { kubeadmConfigMaps } from '../../operations/rollout/config-step.ts';

/** kubeadm's configurations as one file, exactly as the ConfigMaps have them. Throws `ExpectedError` if one is missing. */
export function writeConfigurationFile(context: string, configMaps: readonly KubeObject[]): string {
	const documents = Object.values(kubeadmConfigMaps).map(({ name, key }) => {
		const text = readSystemConfig(configMaps, name, key)?.replace(/^---[ \t]*\n/, '') ?? '';
		if (text.trim() === '') {
			throw new ExpectedError(
				t(
					'{0} has no ConfigMap kube-system/{1} with the key "{2}". Only clusters that kubeadm has set up have this configuration.',
					context,
					name,
					key,
				),
			);
		}
		return text.endsWith('\n') ? text : `${text}\n`;
	});
	const comments = [
		t('Configuration of {0}, from the ConfigMaps kubeadm-config and kubelet-config.', context.replace(/\s+/g, ' ')),
		t('Secrets are not hidden. Saving changes no cluster: use "Roll Out…" for that.'),
	];
	return comments.map(comment => `# ${comment}\n`).join('') + documents.join('---\n');
}

/** `kubeadm-prod` for the context `admin@prod`. */
export function nameConfigurationFile(context: string): string {
	const [cluster = 'cluster'] = /[\p{L}\d][\p{L}\d_.-]{0,59}/u.exec(context.split(/[@/]/).at(-1) ?? '') ?? [];
	return `kubeadm-${cluster}`;
}
