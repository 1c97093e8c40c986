import { t } from '../../../base/localize.ts';
import type { Problem } from '../../../model/finding.ts';
import { fieldAt, problemAt, type Site } from '../../analysis/config-tree.ts';
import type { EffectiveComponent } from '../../kubeadm/effective-components.ts';
import { isOnVolume } from '../../kubeadm/volumes.ts';
import { settingOf, type Component } from '../components.ts';
import { mountOf, mountsOf, readMount } from '../volumes.ts';
import { listDataDirectories } from './etcd-services.ts';

/** The paths of etcd that are outside the volumes of its pod. A flag that kubeadm sets is always inside. */
export function* findUnmountedPaths({ settings, pod, container }: EffectiveComponent): Generator<Problem> {
	const mounts = mountsOf(container ? { container } : {});
	const isMounted = (path: string) => (pod ? isOnVolume(path, pod.volumes) : !container || mountOf(path, mounts));
	for (const { flag, text, site, source } of new Map(settings.map(each => [each.flag, each])).values()) {
		if (text === undefined || source || isMounted(text)) {
			continue;
		}
		if (flag === 'data-dir' || (flag === 'wal-dir' && text !== '')) {
			yield problemAt(site, t('{0} is not on a volume: the data is lost when the pod is deleted.', text));
		} else if (flag.endsWith('-file') && text.startsWith('/')) {
			yield problemAt(site, t('"{0}": {1} is not on a volume, so etcd cannot find it.', flag, text));
		}
	}
}

/**
 * The data of a service in a Compose file, if it is beside a volume that nothing else uses. Without such a volume, the
 * service is probably meant to start empty.
 */
export function* findDataBesideVolume(process: Component, service: Site): Generator<Problem> {
	const mounts = mountsOf(process);
	const folders = listDataDirectories(process, service);
	const [data] = folders;
	const unused = mounts.find(mount => isUnusedFolder(mount, process));
	// A volume can also be below the data directory, such as at its folder `member`.
	const isMounted = (folder: string): boolean =>
		mountOf(folder, mounts) !== undefined || mounts.some(mount => readMount(mount).target?.startsWith(`${folder}/`));
	if (data === undefined || !unused || folders.some(isMounted) || fieldAt(service, 'volumes_from')) {
		return;
	}
	const message = t('etcd writes to {0}, which is not on a volume: the data is lost with the container.', data);
	const { target = '' } = readMount(unused);
	// Bitnami's image runs without root, and can write only to its own folder.
	const cure = data.startsWith('/bitnami/etcd')
		? t('Mount the volume at {0} instead of {1}.', '/bitnami/etcd', target)
		: t('Set {0} to {1}.', 'data-dir', target);
	yield problemAt(settingOf(process, 'data-dir')?.site ?? unused, message, {
		severity: 'warning',
		remedy: `${cure} ${t('To keep existing keys, first save a snapshot: this change replaces the container.')}`,
	});
}

/** False for a file, and for the folders that services mount for certificates, logs, backups and the like. */
function isUnusedFolder(mount: Site, { settings }: Component): boolean {
	const { target = '', readOnly } = readMount(mount);
	const isOther =
		/^\/(?:etc|dev|run|usr|var\/run)\/|cert|ssl|tls|pki|log|conf|script|backup|snapshot|\.(?!etcd$)\w+$/.test(target);
	const isNamed = settings.some(({ text = '' }) => `${text}/`.startsWith(`${target}/`));
	return target.startsWith('/') && !readOnly && !isOther && !isNamed;
}
