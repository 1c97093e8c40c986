import type { Site } from '../analysis/config-tree.ts';
import { applyPatches } from '../patches/apply-patches.ts';
import { readComponents } from '../schema/read-components.ts';
import { readRuleFields } from '../schema/rule-fields.ts';
import type { Component, Setting } from '../schema/settings.ts';
import type { Configuration } from './configuration.ts';
import { canHideArguments } from './extra-args.ts';
import { canHideFields } from './value.ts';

/** With these flags, the kubelet reads other files than that of kubeadm. */
const otherFiles = ['config', 'config-dir'];

/**
 * The kubelet with its fields, then its flags. `kubeadm init` writes both from one file. A joining node reads the fields
 * from the cluster, and a kubelet without kubeadm can have any flags.
 */
export function completeKubelet(component: Component, configuration: Configuration): Component {
	const { root } = component;
	const { kubelet, isJoin, isPart, isCertain } = configuration;
	const init = isJoin ? undefined : configuration.node;
	const isOfInit = (init ?? configuration.cluster) && [init?.document, kubelet?.document].includes(root.document);
	if (!isOfInit) {
		return { ...component, settings: readInEffect('kubelet', root) };
	}
	const settings = [kubelet, init].flatMap(each => (each ? readInEffect('kubelet', each) : []));
	const isOpen =
		(kubelet !== undefined && canHideFields(kubelet)) ||
		applyPatches(configuration).some(({ target }) => target === 'kubeletconfiguration') ||
		canHideArguments(init, 'nodeRegistration.kubeletExtraArgs') ||
		settings.some(({ flag }) => otherFiles.includes(flag));
	return { ...component, origin: 'kubeadm', settings, isPartial: isPart || !isCertain || isOpen };
}

/** kube-proxy ignores most flags if it has a configuration file. */
export function completeProxy(component: Component, { isCertain, isPart }: Configuration): Component {
	const { root } = component;
	const isPartial = isPart || !isCertain || canHideFields(root);
	return { ...component, settings: readInEffect('kube-proxy', root), isPartial };
}

function readInEffect(name: string, root: Site): Setting[] {
	const settings = readComponents(root).flatMap(component => component.settings);
	const fields = root.document.kind.startsWith('kubeadm/') ? [] : readRuleFields(name, root);
	return [...settings, ...fields].flatMap(setting => {
		const { node } = setting.site;
		if (!setting.isField) {
			return setting;
		}
		// A field that is null or has a duration of 0 gets its default.
		if (node.kind === 'scalar') {
			return node.type === 'null' || node.text === '0s' ? [] : setting;
		}
		return (node.kind === 'map' ? node.entries : node.items).length === 0 ? { ...setting, text: '' } : setting;
	});
}
