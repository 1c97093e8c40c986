import { itemsOf, textOf, type Json } from '../../model/kubernetes.ts';
import { ageColumn, column, nameColumn, textColumn, wide, type Columns } from './column.ts';

const phase = column('Status', each =>
	each.metadata.deletionTimestamp ? 'Terminating' : (textOf(each, 'status', 'phase') ?? ''),
);
const classes = [
	textColumn('StorageClass', 'spec.storageClassName'),
	textColumn('VolumeAttributesClass', 'spec.volumeAttributesClassName', '<unset>'),
];
const volumeMode = textColumn('VolumeMode', 'spec.volumeMode', '<unset>', wide);

export const storageColumns: Columns = {
	persistentvolumeclaims: [
		nameColumn,
		phase,
		textColumn('Volume', 'spec.volumeName'),
		textColumn('Capacity', 'status.capacity.storage'),
		column('Access Modes', claim => accessModes(itemsOf(claim, 'status', 'accessModes'))),
		...classes,
		ageColumn,
		volumeMode,
	],
	persistentvolumes: [
		nameColumn,
		textColumn('Capacity', 'spec.capacity.storage'),
		column('Access Modes', volume => accessModes(itemsOf(volume, 'spec', 'accessModes'))),
		textColumn('Reclaim Policy', 'spec.persistentVolumeReclaimPolicy'),
		phase,
		column('Claim', volume => {
			const [namespace, name] = ['namespace', 'name'].map(field => textOf(volume, 'spec', 'claimRef', field));
			return name === undefined ? '' : `${namespace}/${name}`;
		}),
		...classes,
		textColumn('Reason', 'status.reason'),
		ageColumn,
		volumeMode,
	],
	'storageclasses.storage.k8s.io': [
		{
			...nameColumn,
			cellOf: ({ metadata: { name, annotations } }) =>
				annotations?.['storageclass.kubernetes.io/is-default-class'] === 'true' ? `${name} (default)` : name,
		},
		textColumn('Provisioner', 'provisioner'),
		textColumn('ReclaimPolicy', 'reclaimPolicy'),
		textColumn('VolumeBindingMode', 'volumeBindingMode'),
		column('AllowVolumeExpansion', each => each['allowVolumeExpansion'] === true),
		ageColumn,
	],
};

function accessModes(modes: readonly Json[]): string {
	return Object.entries({ ReadWriteOnce: 'RWO', ReadOnlyMany: 'ROX', ReadWriteMany: 'RWX', ReadWriteOncePod: 'RWOP' })
		.flatMap(([mode, short]) => (modes.includes(mode) ? short : []))
		.join();
}
