import { besides, configCheck, type Surroundings } from '../../analysis/config-check.ts';
import { booleanOf, fieldAt, problemAt, rootOf, scalarOf, type Site } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import type { ConfigDocument } from '../../../model/facts.ts';
import { settingOf } from '../../schema/components.ts';
import { isDropIn } from '../../schema/runtime/containerd.ts';
import { loadedWith, type LoadedFiles } from '../../schema/runtime/containerd-imports.ts';
import { mergeCri, mergedAt, type MergedCri } from '../../schema/runtime/containerd-merge.ts';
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
		const loaded = loadedWith(root, around.documents);
		// containerd 2 reports its driver, and current kubelets follow it. Only that release reads version 3.
		const cri = mergeCri(loaded.files, 'runtime').find(({ release }) => release === 1);
		const driver = cri && findDriver(cri, loaded);
		if (driver?.site.document !== root.document) {
			return;
		}
		const own = driver.isSystemd ? 'systemd' : 'cgroupfs';
		const [other, ...more] = kubeletDrivers(loaded, around);
		if (other !== undefined && more.length === 0 && other !== own) {
			const message = t(
				'containerd uses {0}, but the kubelet uses {1}. Only containerd 2 can tell the kubelet its driver.',
				own,
				other,
			);
			yield problemAt(driver.site, message);
		}
	},
});

/** With its key, or with the table of the runtime if that has the default. */
function findDriver(
	cri: MergedCri,
	{ files, isComplete }: LoadedFiles,
): { isSystemd: boolean; site: Site } | undefined {
	const name = scalarOf(mergedAt(cri, 'containerd', 'default_runtime_name'))?.text ?? 'runc';
	const path = ['containerd', 'runtimes', name];
	const [runtime, key] = [mergedAt(cri, ...path), mergedAt(cri, ...path, 'options', 'SystemdCgroup')];
	const isSystemd = booleanOf(key);
	if (key) {
		return isSystemd === undefined ? undefined : { isSystemd, site: key };
	}
	const isWhole = isComplete && !files.slice(0, 1).some(isDropIn);
	const isMisspelled = cri.tables.some(table => /systemd_?cgroup/i.test(JSON.stringify(fieldAt(table, ...path)?.node)));
	return runtime && name === 'runc' && isWhole && !isMisspelled ? { isSystemd: false, site: runtime } : undefined;
}

/** From the files in the folder of the main file, or from all files if there is only one configuration of containerd. */
function kubeletDrivers({ files }: LoadedFiles, { documents }: Surroundings): ReadonlySet<string> {
	const near = driversIn(files.slice(0, 1).flatMap(({ document }) => besides(document, documents)));
	const isOnly = documents.filter(({ kind }) => kind === 'containerd').length === files.length;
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
