import { t } from '../base/localize.ts';
import { shellCommand } from '../base/shell/shell-command.ts';
import { conditionsOf, textOf, type KubeObject } from '../model/kubernetes.ts';
import { claimOfVolume } from './claim-volume.ts';
import { isRetained } from './left-out.ts';
import { labelOf } from './restoration.ts';

/**
 * What a terminating object waits for, and how to keep the data that the rest of the deletion would destroy. `kubectl` has the
 * flags that select the cluster.
 */
export function stillDeleting(object: KubeObject, volumes: readonly KubeObject[], kubectl: readonly string[]): string {
	const { name, namespace, finalizers = [] } = object.metadata;
	const isNamespace = object.kind === 'Namespace';
	const conditions = isNamespace ? conditionsOf(object).filter(({ status }) => status === 'True') : [];
	const endangered = volumes.filter(
		volume =>
			!isRetained(volume) &&
			(isNamespace
				? textOf(volume, 'spec', 'claimRef', 'namespace') === name
				: object.kind === 'PersistentVolumeClaim' && claimOfVolume(volume) === `${namespace}/${name}`),
	);
	const sentences = [t('{0} is still being deleted. Restore it when it is gone.', labelOf(object))];
	sentences.push(...conditions.flatMap(({ message }) => (message ? `${message}.` : [])));
	if (finalizers.length > 0) {
		sentences.push(t('Finalizers: {0}.', finalizers.join(', ')));
	}
	if (endangered.length > 0) {
		const patch = JSON.stringify({ spec: { persistentVolumeReclaimPolicy: 'Retain' } });
		const names = endangered.map(({ metadata }) => metadata.name);
		sentences.push(
			t('The deletion also deletes the data of volumes. To keep it, run this now:'),
			shellCommand(['kubectl', ...kubectl, 'patch', 'pv', ...names, '-p', patch]),
		);
	}
	return sentences.join(' ');
}
