import { configCheck } from '../../analysis/config-check.ts';
import {
	fieldAt,
	isOpaque,
	isSet,
	itemSites,
	problemAt,
	scalarOf,
	sitesAt,
	textAt,
	type Site,
} from '../../analysis/config-tree.ts';
import { effectiveComponents } from '../../kubeadm/effective-components.ts';
import { findDataBesideVolume, findUnmountedPaths } from '../../schema/etcd/etcd-mounts.ts';
import { t } from '../../../base/localize.ts';
import { settingOf, type Component } from '../../schema/components.ts';
import { containerSites } from '../../schema/settings.ts';
import { mountOf, mountsOf, readMount } from '../../schema/volumes.ts';
import type { Problem } from '../../../model/finding.ts';

/** Data outside a mounted volume is only in the container, and is lost with it. */
export default configCheck({
	id: 'config/static-pod-volume-missing',
	title: 'Path or volume is not mounted in the container',
	remedy:
		'Mount the host directory, or correct the path. The flag, volumeMount and volume must use the same directory.',
	severity: 'error',
	kinds: ['static-pod', 'workload', 'kubeadm/ClusterConfiguration', 'compose'],
	*each(root, around) {
		yield* unknownVolumes(root);
		for (const process of effectiveComponents(root, around, 'etcd')) {
			const mounts = mountsOf(process);
			yield* readOnlyMounts(process, mounts);
			if (process.service) {
				yield* findDataBesideVolume(process, process.service);
				continue;
			}
			const data = settingOf(process, 'data-dir');
			const first = process.container && fieldAt(process.container, 'command', 0);
			if (!data && first && mounts.length > 0 && !process.isPartial) {
				yield problemAt(
					first,
					t(
						'Without "{0}", etcd writes to a directory in the container: the data is lost with the container.',
						'data-dir',
					),
				);
			}
			if (data?.text !== undefined && mounts.length === 0 && root.document.kind === 'workload') {
				continue;
			}
			const mount = data?.text === undefined ? undefined : mountOf(data.text, mounts);
			if (data?.text !== undefined && mount && isInEmptyDir(root, mount)) {
				yield problemAt(
					data.site,
					t('{0} is on an emptyDir volume: the data is lost when the pod is deleted.', data.text),
				);
			}
			for (const problem of findUnmountedPaths(process)) {
				yield process.pod
					? {
							...problem,
							remedy: t(
								'kubeadm mounts only dataDir and the folder etcd in certificatesDir. Use a path in one of them, or set dataDir.',
							),
						}
					: problem;
			}
		}
	},
});

/** etcd writes to its data directory, its WAL directory and its log files. */
function* readOnlyMounts(process: Component, mounts: readonly Site[]): Generator<Problem> {
	const paths = ['data-dir', 'wal-dir', 'log-outputs'].flatMap(
		flag => settingOf(process, flag)?.text?.split(',') ?? [],
	);
	for (const [mount, [path = '']] of Map.groupBy(paths, each =>
		each.startsWith('/') ? mountOf(each, mounts) : undefined,
	)) {
		const { target, readOnly } = mount ? readMount(mount) : {};
		if (target !== undefined && readOnly && !settingOf(process, 'config-file')) {
			yield problemAt(
				readOnly,
				t('etcd cannot write to {0} because this volume is read-only. It does not start.', path),
				{
					remedy: t('Make this volume mount writable.'),
				},
			);
		}
	}
}

/** The API server rejects such a pod, and the kubelet does not start it. */
function* unknownVolumes(root: Site) {
	const pod = root.document.kind === 'workload' ? fieldAt(root, 'spec', 'template') : root;
	const names = [
		...sitesAt(root, ['spec', 'volumeClaimTemplates', '*']).map(claim => fieldAt(claim, 'metadata', 'name')),
		...(pod ? sitesAt(pod, ['spec', 'volumes', '*']) : []).map(volume => fieldAt(volume, 'name')),
	];
	const mounts = containerSites(root).flatMap(container => sitesAt(container, ['volumeMounts', '*']));
	// A patch for a pod can contain only the mounts.
	if (names.length === 0 || names.some(isOpaque)) {
		return;
	}
	for (const mount of mounts) {
		const name = scalarOf(fieldAt(mount, 'name'));
		if (name && !names.some(each => scalarOf(each)?.text === name.text)) {
			yield problemAt(name, t('The pod has no volume "{0}", so it is invalid and does not start.', name.text));
		}
	}
}

function isInEmptyDir(root: Site, mount: Site): boolean {
	const name = textAt(mount, 'name');
	const volumes = fieldAt(root, 'spec', 'volumes');
	const volume = volumes && itemSites(volumes).find(each => textAt(each, 'name') === name);
	return volume !== undefined && isSet(fieldAt(volume, 'name')) && fieldAt(volume, 'emptyDir') !== undefined;
}
