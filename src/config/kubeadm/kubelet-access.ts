import type { Problem } from '../../model/finding.ts';
import type { Flags } from '../../model/flags.ts';
import { t } from '../../base/localize.ts';
import { isWhole, type Surroundings } from '../analysis/config-check.ts';
import { fieldAt, isOpaque, itemSites, problemAt, scalarOf, type Site } from '../analysis/config-tree.ts';
import { switchOf } from '../analysis/go-scalar.ts';
import { hasKubeletFile, kubeletAccessFlags, legacyKubeletDefaults, type OpenAccess } from '../analysis/open-access.ts';
import { effectiveComponents } from './effective-components.ts';
import { componentKinds, settingOf, type Component } from '../schema/components.ts';
import { kubernetesFlag, typeOfFlag } from '../schema/flags/kubernetes-flags.ts';

export const kubeletKinds: readonly string[] = [...componentKinds, 'kubelet/KubeletConfiguration'];

/** What `judge` finds in the kubelets of a document, each at the setting that causes it. */
export function* findOpenKubelets(
	root: Site,
	around: Surroundings,
	judge: (settings: Flags) => readonly OpenAccess[],
): Generator<Problem> {
	for (const kubelet of effectiveComponents(root, around, 'kubelet')) {
		const start = hasOnlyFlags(kubelet) ? fieldAt(root, ...kubelet.home) : undefined;
		for (const { flag, message, severity } of judge({ ...(start && legacyKubeletDefaults), ...readValues(kubelet) })) {
			const site = settingOf(kubelet, flag)?.site;
			if (site?.document.id === root.document.id) {
				yield problemAt(site, message, { severity });
			} else if (!site && start) {
				const reason = t('This is the default of --{0} without --config.', flag);
				yield problemAt(start, `${message} ${reason}`, { severity });
			}
		}
	}
}

/** A placeholder is a value that matches nothing. kubeadm gives each kubelet a client CA. */
function readValues(kubelet: Component): Flags {
	const entries = kubeletAccessFlags.flatMap(flag => {
		const setting = settingOf(kubelet, flag);
		const { text = '?' } = setting ?? {};
		return setting ? [[flag, typeOfFlag('kubelet', flag) === 'bool' ? String(switchOf(text)) : text]] : [];
	});
	return { ...(kubelet.origin === 'kubeadm' && { 'client-ca-file': 'ca.crt' }), ...Object.fromEntries(entries) };
}

/**
 * Whether a unit shows the whole command line of a node's kubelet, and names no configuration file. The unit of the
 * packages has no flags: a drop-in replaces its command.
 */
function hasOnlyFlags({ origin, root, settings, others }: Component): boolean {
	const command = origin === 'systemd-unit' ? fieldAt(root, 'Service', 'ExecStart') : undefined;
	const hasVariable = (word: Site): boolean => isOpaque(word) || /^["']?\$/.test(scalarOf(word)?.text ?? '');
	const names = settings.map(({ flag }) => flag);
	return (
		command !== undefined &&
		isWhole(root.document) &&
		!root.document.withBranches &&
		others.length === 0 &&
		!itemSites(command).some(hasVariable) &&
		names.includes('kubeconfig') &&
		names.every(name => kubernetesFlag('kubelet', name)) &&
		!hasKubeletFile(names)
	);
}
