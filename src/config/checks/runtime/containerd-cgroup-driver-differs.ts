import { besides, configCheck, type Surroundings } from '../../analysis/config-check.ts';
import { booleanOf, fieldAt, problemAt, rootOf, textAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import type { ConfigDocument } from '../../../model/facts.ts';
import { settingOf } from '../../schema/components.ts';
import { configVersionOf, criTableOf, standsAlone } from '../../schema/runtime/containerd.ts';
import { readComponents } from '../../schema/read-components.ts';

/** If the kubelet and containerd manage cgroups in different ways, pods fail to start or restart every few minutes. */
export default configCheck({
	id: 'config/containerd-cgroup-driver-differs',
	title: 'containerd and the kubelet use different cgroup drivers',
	remedy:
		'Use systemd for both: SystemdCgroup = true and cgroupDriver: systemd. Drain a node before you change its driver.',
	// The files can be those of different nodes.
	severity: 'warning',
	comparesFiles: true,
	kinds: ['containerd'],
	*each(root, around) {
		const cri = criTableOf(root, 'runtime');
		const name = (cri && textAt(cri, 'containerd', 'default_runtime_name')) ?? 'runc';
		const runtime = cri && fieldAt(cri, 'containerd', 'runtimes', name);
		const key = runtime && fieldAt(runtime, 'options', 'SystemdCgroup');
		const isDefault =
			runtime && name === 'runc' && standsAlone(root) && !/systemd_?cgroup/i.test(JSON.stringify(runtime.node));
		const isSystemd = key ? booleanOf(key) : isDefault ? false : undefined;
		// Only containerd 2 reads version 3. It reports its driver, and current kubelets follow it.
		if (!runtime || isSystemd === undefined || configVersionOf(root) >= 3) {
			return;
		}
		const own = isSystemd ? 'systemd' : 'cgroupfs';
		const [other, ...more] = kubeletDrivers(root.document, around);
		if (other !== undefined && more.length === 0 && other !== own) {
			const message = t(
				'containerd uses {0}, but the kubelet uses {1}. Only containerd 2 can tell the kubelet its driver.',
				own,
				other,
			);
			yield problemAt(key ?? runtime, message);
		}
	},
});

/** From the files in the same folder, or from all files if there is only one configuration of containerd. */
function kubeletDrivers(document: ConfigDocument, { documents }: Surroundings): ReadonlySet<string> {
	const near = driversIn(besides(document, documents));
	const isOnly = documents.filter(({ kind }) => kind === 'containerd').length === 1;
	return near.size === 0 && isOnly ? driversIn(documents) : near;
}

function driversIn(documents: readonly ConfigDocument[]): ReadonlySet<string> {
	const set = documents
		.flatMap(document => readComponents(rootOf(document)))
		.flatMap(component => (component.name === 'kubelet' ? (settingOf(component, 'cgroup-driver') ?? []) : []));
	// kubeadm chooses systemd. A placeholder can be either driver.
	const isOfKubeadm = documents.some(({ kind, isPart }) => kind === 'kubeadm/ClusterConfiguration' && !isPart);
	return new Set(
		set.length === 0 && isOfKubeadm ? ['systemd'] : set.flatMap(({ text }) => text ?? ['systemd', 'cgroupfs']),
	);
}
