import { t } from '../../../base/localize.ts';
import { allNamesOf } from '../../../base/name-list.ts';
import { isSameValue } from '../../../config/kubeadm/kubelet-values.ts';
import { sections } from '../../../config/kubeadm/static-pods.ts';
import { isWrittenAnyway } from '../../../config/upgrade/kubelet-settings.ts';
import { ofOneStart } from '../../../config/upgrade/lost-settings.ts';
import { isOfKubespray } from '../../../host/analysis/kubespray.ts';
import { componentIn, filesOf, machinesOf, type Machine } from '../../../host/analysis/machine.ts';
import { renderKubeadmPods } from '../../../kubernetes/analysis/components/kubeadm-pods.ts';
import type { Facts } from '../../../model/facts.ts';
import { textOf } from '../../../model/kubernetes.ts';
import type { EditedHost } from '../edited-host.ts';
import { listChangedKeys, type EditedSettings } from './edited-settings.ts';
import { findKubesprayVariables } from './kubespray-variables.ts';

/** The changed settings in one file of a host. `path` is missing if they are only in kubeadm's ConfigMaps or in a certificate. */
export interface ChangedSettings {
	readonly component: string;
	readonly path?: string;
	readonly keys: readonly string[];
}

/** Says what takes the edits back: the installer of the host, or else kubeadm. */
export function describeNextUpgrade(all: readonly EditedSettings[], host: EditedHost, facts: Partial<Facts>): string[] {
	const changed = host.edits.map(({ path }): ChangedSettings => {
		const owner = host.after.components.find(one => filesOf(one, host.after).some(file => file.path === path));
		const { component = '' } = owner ?? {};
		return { component, path, keys: all.filter(each => each.component === component).flatMap(listChangedKeys) };
	});
	return (
		describeInstaller(changed, host.machine, facts) ??
		all.flatMap(settings => describeKubeadmUpgrade(settings, host.machine, facts))
	);
}

/** Says which changes the installer of a host overwrites, and where to make them too. Undefined if nothing shows an installer. */
export function describeInstaller(
	changed: readonly ChangedSettings[],
	machine: Machine,
	facts: Partial<Facts>,
): string[] | undefined {
	const ofClusterApi = describeClusterApi(machine, facts);
	if (ofClusterApi !== undefined) {
		return [ofClusterApi];
	}
	return isOfKubespray(machine, machinesOf(facts.hosts ?? [])) ? changed.flatMap(describeKubespray) : undefined;
}

/** The annotations of a Node name its owner, but only while an API server works. */
function describeClusterApi({ name, state }: Machine, { nodes }: Partial<Facts>): string | undefined {
	const node = nodes?.objects.find(({ metadata }) => metadata.name === state.nodeName);
	const [machine, kind, owner, namespace] = ['machine', 'owner-kind', 'owner-name', 'cluster-namespace'].map(key =>
		textOf(node, 'metadata', 'annotations', `cluster.x-k8s.io/${key}`),
	);
	if (machine === undefined && !state.isOfClusterApi) {
		return undefined;
	}
	const loss = t('Cluster API drops this change when it replaces the machine of {0}, as each upgrade does.', name);
	const usual = componentIn(state, 'kube-apiserver') ? 'KubeadmControlPlane' : 'KubeadmConfigTemplate';
	const object = kind && owner ? `${kind} ${[namespace, owner].filter(Boolean).join('/')}` : usual;
	const advice =
		kind === 'MachineSet' && owner
			? t('To keep it, also make it in the management cluster, in the bootstrap template for the {0}.', object)
			: t('To keep it, also make it in the management cluster, in the {0}.', object);
	return `${loss} ${advice}`;
}

/** It leaves other files alone, such as a further drop-in. */
const ofKubespray =
	/^\/etc\/(?:etcd\.env|containerd\/config\.toml|systemd\/system\/(?:kubelet|etcd|containerd)\.service|kubernetes\/(?:kubelet\.env|kubelet-config\.yaml|manifests\/(?:etcd|kube-(?:apiserver|controller-manager|scheduler|vip)|nginx-proxy|haproxy)\.ya?ml))$/;

function describeKubespray({ component, path, keys }: ChangedSettings): string[] {
	if (path !== undefined && !ofKubespray.test(path)) {
		return [];
	}
	const loss =
		path === undefined
			? t("Kubespray writes kubeadm's ConfigMaps from its inventory at the next upgrade.")
			: t('Kubespray overwrites {0} from its inventory, at the latest at the next upgrade.', path);
	const variables = findKubesprayVariables(component, keys);
	const advice =
		variables.length > 0
			? t('To keep the change, make sure that the inventory has it in {0}.', allNamesOf(variables))
			: t('To keep the change, make sure that the inventory has it.');
	return [`${loss} ${advice}`];
}

/** Says which of the edits kubeadm takes back when it writes the manifests and the kubelet's file again. */
function describeKubeadmUpgrade(settings: EditedSettings, { state }: Machine, facts: Partial<Facts>): string[] {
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
