import claimNotBound from '../../src/kubernetes/checks/storage/claim-not-bound.ts';
import csiDriverMissing from '../../src/kubernetes/checks/storage/csi-driver-missing.ts';
import defaultStorageClass from '../../src/kubernetes/checks/storage/default-storage-class.ts';
import storageClassMissing from '../../src/kubernetes/checks/storage/storage-class-missing.ts';
import volumeAttachFails from '../../src/kubernetes/checks/storage/volume-attach-fails.ts';
import volumeNotReclaimed from '../../src/kubernetes/checks/storage/volume-not-reclaimed.ts';
import volumeResizeStuck from '../../src/kubernetes/checks/storage/volume-resize-stuck.ts';
import type { Json, KubeObject } from '../../src/model/kubernetes.ts';
import { ago, conditionsAs, kubeEventOf, namespacedOf, nodeOf, objectOf } from '../support/kubernetes-objects.ts';
import { scene, type Scene } from './scene.ts';

const fast = objectOf('storage.k8s.io/v1', 'StorageClass', 'fast', { provisioner: 'csi.example' });
const lazy = objectOf('storage.k8s.io/v1', 'StorageClass', 'lazy', {
	provisioner: 'csi.example',
	volumeBindingMode: 'WaitForFirstConsumer',
});
const byDefault = { annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } };

function defaultClass(name: string): KubeObject {
	return objectOf('storage.k8s.io/v1', 'StorageClass', name, { provisioner: 'csi.example' }, byDefault);
}

function claimOf(
	storageClassName: string | undefined,
	status: Readonly<Record<string, Json>>,
	minutes = 60,
): KubeObject {
	return namespacedOf(
		'v1',
		'PersistentVolumeClaim',
		'data',
		{
			spec: {
				accessModes: ['ReadWriteOnce'],
				resources: { requests: { storage: '1Gi' } },
				...(storageClassName !== undefined && { storageClassName }),
			},
			status,
		},
		{ creationTimestamp: ago(minutes) },
	);
}

function volumeOf(status: Readonly<Record<string, Json>>): KubeObject {
	return objectOf('v1', 'PersistentVolume', 'pv-1', {
		spec: { capacity: { storage: '1Gi' }, accessModes: ['ReadWriteOnce'], hostPath: { path: '/x' } },
		status,
	});
}

function attachmentOf(nodeName: string, status: Readonly<Record<string, Json>> = { attached: true }): KubeObject {
	return objectOf('storage.k8s.io/v1', 'VolumeAttachment', 'att-1', {
		spec: { attacher: 'csi.example', nodeName, source: { persistentVolumeName: 'pv-1' } },
		status,
	});
}

function csiNodeOf(...drivers: readonly string[]): KubeObject {
	return objectOf('storage.k8s.io/v1', 'CSINode', 'w-1', {
		spec: { drivers: drivers.map(name => ({ name, nodeID: 'w-1' })) },
	});
}

const w1 = nodeOf('w-1');
const open = claimOf('fast', { phase: 'Pending' });

export const storageScenes: readonly Scene[] = [
	scene(
		claimNotBound,
		[
			{ persistentVolumeClaims: [claimOf('fast', { phase: 'Bound' })], storageClasses: [fast] },
			{ persistentVolumeClaims: [claimOf('lazy', { phase: 'Pending' })], storageClasses: [lazy] },
		],
		{
			name: 'provisioning fails',
			given: {
				persistentVolumeClaims: [open],
				storageClasses: [fast],
				kubeEvents: [kubeEventOf('ProvisioningFailed', open, 'quota exceeded')],
			},
			findings: [{ severity: 'warning', message: /quota exceeded/ }],
		},
		{
			name: 'the volume is lost',
			given: { persistentVolumeClaims: [claimOf('fast', { phase: 'Lost' })] },
			findings: [{ severity: 'error', message: /has lost its volume/ }],
		},
	),
	scene(volumeNotReclaimed, [{ persistentVolumes: [volumeOf({ phase: 'Bound' })] }], {
		name: 'deletion fails',
		given: { persistentVolumes: [volumeOf({ phase: 'Failed', message: 'no deleter' })] },
		findings: [{ severity: 'warning', message: /could not be reclaimed: no deleter/ }],
	}),
	scene(
		defaultStorageClass,
		[{ storageClasses: [defaultClass('a'), fast] }, { storageClasses: [fast] }],
		{
			name: 'there are two defaults',
			given: { storageClasses: [defaultClass('a'), defaultClass('b')] },
			findings: [{ severity: 'warning', message: /default: a, b/ }],
		},
		{
			name: 'there is no default',
			given: { storageClasses: [fast], persistentVolumeClaims: [claimOf(undefined, { phase: 'Pending' })] },
			findings: [{ severity: 'warning', message: /There is no default StorageClass, but a/ }],
		},
	),
	scene(storageClassMissing, [{ storageClasses: [fast], persistentVolumeClaims: [open] }], {
		name: 'a claim names an unknown class',
		given: { persistentVolumeClaims: [open] },
		findings: [
			{
				severity: 'error',
				data: { storageClass: 'fast' },
				anchor: 'PersistentVolumeClaim/default/data spec.storageClassName',
			},
		],
	}),
	scene(
		volumeAttachFails,
		[{ volumeAttachments: [attachmentOf('w-1')], nodes: [w1] }],
		{
			name: 'attaching fails',
			given: {
				volumeAttachments: [
					attachmentOf('w-1', { attached: false, attachError: { message: 'no device', time: ago(5) } }),
				],
				nodes: [w1],
			},
			findings: [{ severity: 'error', message: /att-1 on w-1: no device/ }],
		},
		{
			name: 'the node is gone',
			given: { volumeAttachments: [attachmentOf('gone')], nodes: [w1] },
			findings: [{ severity: 'error', message: /a volume.*gone, which/ }],
		},
	),
	scene(
		volumeResizeStuck,
		[
			{
				persistentVolumeClaims: [
					claimOf('fast', { phase: 'Bound', conditions: conditionsAs({ Resizing: 'True' }, 3) }),
				],
			},
		],
		{
			name: 'it waits for a pod',
			given: {
				persistentVolumeClaims: [
					claimOf('fast', {
						phase: 'Bound',
						conditions: conditionsAs({ FileSystemResizePending: ['True', '', 'waiting for a pod'] }, 90),
					}),
				],
			},
			findings: [{ severity: 'warning', message: /FileSystemResizePending waiting for a pod/ }],
		},
	),
	scene(
		csiDriverMissing,
		[{ csiNodes: [csiNodeOf('csi.example')], volumeAttachments: [attachmentOf('w-1')], nodes: [w1] }],
		{
			name: 'a node lacks the driver',
			given: { csiNodes: [csiNodeOf()], volumeAttachments: [attachmentOf('w-1')], nodes: [w1] },
			findings: [{ severity: 'error', message: /has volumes.*csi\.example/ }],
		},
	),
];
