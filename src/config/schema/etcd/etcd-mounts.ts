import { t } from '../../../base/localize.ts';
import type { Problem } from '../../../model/finding.ts';
import { problemAt, sitesAt } from '../../analysis/config-tree.ts';
import type { EffectiveComponent } from '../../kubeadm/effective-components.ts';
import { isOnVolume } from '../../kubeadm/volumes.ts';
import { mountOf } from '../volumes.ts';

/** The paths of etcd that are outside the volumes of its pod. A flag that kubeadm sets is always inside. */
export function* findUnmountedPaths({ settings, pod, container }: EffectiveComponent): Generator<Problem> {
	const mounts = container ? sitesAt(container, ['volumeMounts', '*']) : [];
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
