import { t } from '../../../base/localize.ts';
import { allNamesOf } from '../../../base/name-list.ts';
import { isSameValue } from '../../../config/kubeadm/kubelet-values.ts';
import { sections } from '../../../config/kubeadm/static-pods.ts';
import { isWrittenAnyway } from '../../../config/upgrade/kubelet-settings.ts';
import { ofOneStart } from '../../../config/upgrade/lost-settings.ts';
import { componentIn, type Machine } from '../../../host/analysis/machine.ts';
import { renderKubeadmPods } from '../../../kubernetes/analysis/components/kubeadm-pods.ts';
import type { Facts } from '../../../model/facts.ts';
import { listChangedKeys, type EditedSettings } from './edited-settings.ts';

/** Says which of the edits kubeadm takes back when it writes the manifests and the kubelet's file again. */
export function describeNextUpgrade(settings: EditedSettings, { state }: Machine, facts: Partial<Facts>): string[] {
	const { component } = settings;
	const isKubelet = component === 'kubelet';
	const isOfKubeadm =
		isKubelet || (component in sections && componentIn(state, component)?.supervisor === 'static-pod');
	// Of the kubelet, only the fields of its file count: not its flags, and not the directives of its unit.
	const changed = listChangedKeys(settings).filter(key => (isKubelet ? /^[a-z][^[]*$/ : /^--/).test(key));
	if (state.distribution !== 'kubeadm' || !isOfKubeadm || changed.length === 0) {
		return [];
	}
	const configMap = isKubelet ? 'kubelet-config' : 'kubeadm-config';
	const { fields, kubeletFields } = facts.kubeadmConfig?.config ?? {};
	const configured = isKubelet ? kubeletFields : fields;
	if (!configured) {
		return [
			t(
				'The ConfigMap {0} could not be read. If it has the old settings of {1}, the next kubeadm upgrade writes them again. Check it afterward.',
				configMap,
				component,
			),
		];
	}
	const undone = changed.filter(key =>
		isKubelet ? isFieldUndone(key, settings, configured) : isFlagUndone(key, settings, facts),
	);
	if (undone.length === 0) {
		return [];
	}
	return [
		t(
			'The next kubeadm upgrade undoes the change of {0} for {1}, unless a patch keeps it. To keep it on all nodes, also make it in the ConfigMap {2}, with a rollout.',
			allNamesOf(undone),
			component,
			configMap,
		),
	];
}

function isFieldUndone(key: string, { after }: EditedSettings, configured: Readonly<Record<string, string>>): boolean {
	const value = after.get(key);
	const wanted = configured[key];
	if (wanted !== undefined) {
		return value === undefined || !isSameValue(wanted, value);
	}
	const isOfEveryFile = /^(?:apiVersion|kind|containerRuntimeEndpoint)$/.test(key);
	return value !== undefined && !isOfEveryFile && !isWrittenAnyway(key, value);
}

function isFlagUndone(key: string, { component, after }: EditedSettings, facts: Partial<Facts>): boolean {
	const name = key.slice(2);
	const pod = renderKubeadmPods(facts).find(each => each.name === component);
	const written = pod?.flags.filter(flag => flag.name === name) ?? [];
	// A value that differs for each node is not known here.
	if (!pod || ofOneStart.test(name) || written.some(({ isUnknown }) => isUnknown)) {
		return false;
	}
	return written.map(({ value }) => value).join() !== (after.get(key) ?? '');
}
