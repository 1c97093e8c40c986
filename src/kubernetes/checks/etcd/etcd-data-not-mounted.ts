import { check } from '../../../engine/check.ts';
import { flagsOf } from '../../analysis/pods.ts';
import { called, flagAnchor, problemWith } from '../../analysis/problem.ts';
import { fieldOf, isWhole, itemsOf, textOf } from '../../../model/kubernetes.ts';
import { podsWithFlags } from '../../analysis/seen-pods.ts';
import { t } from '../../../base/localize.ts';
import { composed, discarding, onlyIf, unlessManaged } from '../../../procedures/remedy.ts';

/** Data inside the container is lost when the container is removed. */
export default check({
	id: 'kubernetes/etcd-data-not-mounted',
	title: 'etcd data directory is not on a host volume',
	remedy: unlessManaged(
		composed(
			'Run `quorum snapshot save` first: the data of this member is lost when its manifest changes.',
			onlyIf(
				'Continue only if the cluster has other members. A single one needs that snapshot as its new data.',
				discarding(
					'Mount the data directory from the host while you run `quorum member replace NAME`, one member at a time.',
				),
			),
		),
		'Run `quorum snapshot save` first: the data of this member is lost when its pod is replaced. Then undo the setting that moved its data directory out of its volume.',
	),
	severity: 'error',
	needs: ['pods'],
	acceptsPartial: 'kube-system',
	*run({ pods }) {
		for (const pod of yield* podsWithFlags(pods.objects, 'etcd')) {
			const directory = flagsOf(pod)['data-dir'];
			const mounts = itemsOf(pod, 'spec', 'containers', 0, 'volumeMounts');
			const mount = mounts.find(each => isBelow(directory ?? '', textOf(each, 'mountPath') ?? ''));
			const volume = itemsOf(pod, 'spec', 'volumes').find(each => textOf(each, 'name') === textOf(mount, 'name'));
			if (
				directory !== undefined &&
				isWhole(pod) &&
				(volume === undefined || fieldOf(volume, 'emptyDir') !== undefined)
			) {
				yield problemWith(
					pod,
					t('{0} stores its data in {1}, which is not on a host volume.', called(pod), directory),
					{
						anchor: flagAnchor('etcd', 'data-dir'),
					},
				);
			}
		}
	},
});

function isBelow(path: string, folder: string): boolean {
	return folder !== '' && `${path}/`.startsWith(folder.endsWith('/') ? folder : `${folder}/`);
}
