import { t } from '../../../base/localize.ts';
import type { Problem } from '../../../model/finding.ts';
import type { Surroundings } from '../../analysis/config-check.ts';
import { deleteFix, problemAt, type Site } from '../../analysis/config-tree.ts';
import { schemaGapOf } from '../coverage.ts';
import { kubernetesOf } from '../targets.ts';
import { flagFieldsOf, kubernetesFlag } from './kubernetes-flags.ts';

const components: ReadonlyMap<string, string> = new Map([
	['kubelet/KubeletConfiguration', 'kubelet'],
	['kubeproxy/KubeProxyConfiguration', 'kube-proxy'],
]);

/** The minor version of Kubernetes that removed a field together with its flag. The API version stayed the same. */
export function findRemoval({ document, path }: Site): number | undefined {
	const component = components.get(document.kind) ?? '';
	const own = flagFieldsOf(component).find(({ field }) => field === path.join('.'));
	const last = own && kubernetesFlag(component, own.flag)?.last;
	return last === undefined ? undefined : last + 1;
}

export function* judgeRemoved(site: Site, removed: number, around: Surroundings): Generator<Problem> {
	const name = site.path.join('.');
	if (kubernetesOf(around.bundle, around.targets).version.minor >= removed) {
		yield problemAt(site, t('"{0}" was removed in Kubernetes {1}.', name, `1.${removed}`), {
			part: 'key',
			severity: schemaGapOf(around)?.kind === 'unversioned' ? 'info' : 'warning',
			remedy: t('Remove the field. It has no effect there.'),
			fix: deleteFix(t('Remove "{0}"', name), site),
		});
	}
}
