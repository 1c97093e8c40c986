import { t } from '../../../base/localize.ts';
import type { Problem } from '../../../model/finding.ts';
import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import type { Configuration } from '../../kubeadm/configuration.ts';
import { effectiveComponents, findConfiguration } from '../../kubeadm/effective-components.ts';
import { cleanPath, knownText } from '../../kubeadm/value.ts';
import { settingOf, type Component } from '../../schema/components.ts';
import { holds, mayHold } from '../../schema/flags/flag-rules.ts';

const manifests = '/etc/kubernetes/manifests';

/** kubeadm relies on some of its own settings. The component starts with another value, but the cluster does not work. */
export default configCheck({
	id: 'config/setting-breaks-kubeadm',
	title: 'Setting replaces a value that kubeadm relies on',
	remedy: 'Remove the setting, so that kubeadm uses its own value.',
	severity: 'warning',
	kinds: ['kubeadm/ClusterConfiguration', 'kubeadm/InitConfiguration', 'kubelet/KubeletConfiguration'],
	*each(root, around) {
		const configuration = findConfiguration(around);
		const components = configuration.isCertain ? effectiveComponents(root, around) : [];
		for (const component of components.filter(({ origin }) => origin === 'kubeadm')) {
			const problems = component.name === 'kubelet' ? judgeKubelet(component, configuration) : judgeLists(component);
			yield* [...problems].filter(({ anchor }) => anchor?.kind === 'field' && anchor.document === root.document.id);
		}
	},
});

/** An argument replaces the whole list of kubeadm. */
function* judgeLists(component: Component): Generator<Problem> {
	const lacks = (flag: string, ...items: string[]) => !items.some(item => mayHold(component, `${flag}=${item}`));
	const modes = component.name === 'kube-apiserver' ? settingOf(component, 'authorization-mode') : undefined;
	// Other rules report an invalid mode, and other authorizers can allow anything.
	const missing =
		/^(?:Node|RBAC)$/.test(modes?.text ?? '') && ['Node', 'RBAC'].find(mode => lacks('authorization-mode', mode));
	if (modes && missing) {
		const message = t('Without the mode {0}, the API server denies requests of the other components.', missing);
		yield problemAt(modes.site, message, { remedy: t('Use "{0}".', 'Node,RBAC') });
	}
	const tokens = holds(component, 'enable-bootstrap-token-auth=false');
	if (tokens) {
		yield problemAt(tokens.site, t('Without this authentication, nodes cannot join with a token.'), {
			remedy: t('Set it to true if nodes join with a token. Otherwise, join them with a discovery file.'),
		});
	}
	const controllers = settingOf(component, 'controllers');
	const signer = ['bootstrapsigner', 'bootstrap-signer-controller'];
	if (controllers && lacks('controllers', ...signer, ...signer.map(name => `-${name}`))) {
		yield problemAt(controllers.site, t('Without bootstrapsigner, nodes cannot join with a token.'), {
			remedy: t('Add bootstrapsigner and tokencleaner to the list: "*" does not include them.'),
		});
	}
}

function* judgeKubelet(kubelet: Component, { nodeName }: Configuration): Generator<Problem> {
	if (kubelet.isPartial) {
		return;
	}
	const folder = settingOf(kubelet, 'pod-manifest-path');
	if (folder?.text && cleanPath(folder.text) !== manifests) {
		const message = t('kubeadm writes the static pods to {0}, so the kubelet does not start them.', manifests);
		yield problemAt(folder.site, message);
	}
	const [override, name] = [settingOf(kubelet, 'hostname-override'), knownText(nodeName)];
	if (override?.text && name !== undefined && override.text.toLowerCase() !== name) {
		const message = t(
			'The kubelet cannot register as "{0}": its certificate is for the node "{1}".',
			override.text,
			name,
		);
		yield problemAt(override.site, message, { severity: 'error' });
	}
	const enforced = settingOf(kubelet, 'enforce-node-allocatable');
	if (enforced?.isField && enforced.text === '' && holds(kubelet, 'cgroups-per-qos=false')) {
		const message = t('kubeadm drops an empty list. The kubelet then enforces "pods", which requires cgroupsPerQOS.');
		yield problemAt(enforced.site, message, { severity: 'error', remedy: t('Use "{0}".', '[none]') });
	}
}
