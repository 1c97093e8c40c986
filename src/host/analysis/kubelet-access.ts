import { t } from '../../base/localize.ts';
import {
	hasKubeletFile,
	legacyKubeletDefaults,
	readKubeletAccess,
	type OpenAccess,
} from '../../config/analysis/open-access.ts';
import { kubernetesFlag } from '../../config/schema/flags/kubernetes-flags.ts';
import type { Flags } from '../../model/flags.ts';
import type { HostFile } from '../../model/host.ts';
import { yamlObjectOf } from '../etcd-setup.ts';
import type { Fault } from './fault.ts';
import { componentIn, placeOfFlag, type Machine, type Place } from './machine.ts';

/** What `judge` finds in the settings of the running kubelet: its flags, then its drop-ins, then its file. */
export function findOpenKubelet(machine: Machine, judge: (settings: Flags) => readonly OpenAccess[]): Fault[] {
	const { name, state } = machine;
	const kubelet = componentIn(state, 'kubelet');
	const flags = kubelet?.process?.flags ?? {};
	// The main process of its unit can be a script.
	if (!kubelet || !['config', 'config-dir', 'kubeconfig', 'pod-manifest-path'].some(flag => flag in flags)) {
		return [];
	}
	const hasFile = hasKubeletFile(Object.keys(flags));
	// A saved command line can be cut.
	const defaults = hasFile || state.isSaved ? {} : legacyKubeletDefaults;
	const isRead = ({ use, path }: HostFile): boolean =>
		use === 'kubelet-config' && ('config' in flags || path.endsWith('.conf'));
	const files = (hasFile ? state.files.filter(isRead) : []).map(file => ({
		...file,
		settings: readKubeletAccess(yamlObjectOf(file.text)),
	}));
	const settings: Flags = Object.assign({}, defaults, ...files.map(file => file.settings), flags);
	return judge(settings).map(({ flag, message, because, severity }): Fault => {
		const file = flag in flags ? undefined : files.findLast(each => flag in each.settings);
		const isDefault = !file && !(flag in flags);
		return {
			message: t('{0}: {1}', name, message),
			because,
			severity,
			evidence: isDefault ? [t('This is the default of --{0} without --config.', flag)] : [],
			place: file ? placeOfField(file, flag, settings[flag] ?? '') : placeOfFlag(kubelet, state, flag),
		};
	});
}

/** Several sections have a field `enabled`. */
function placeOfField({ path }: HostFile, flag: string, value: string): Place {
	const field = kubernetesFlag('kubelet', flag)?.field?.replace(/\.enabled$/, '') ?? '';
	return { path, text: flag === 'authorization-mode' ? value : field.slice(field.lastIndexOf('.') + 1) };
}
