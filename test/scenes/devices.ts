import claimedDeviceUnfit from '../../src/kubernetes/checks/devices/claimed-device-unfit.ts';
import devicePluginDown from '../../src/kubernetes/checks/devices/device-plugin-down.ts';
import deviceUnhealthy from '../../src/kubernetes/checks/devices/device-unhealthy.ts';
import devicesLost from '../../src/kubernetes/checks/devices/devices-lost.ts';
import nodeNameBypassesClaims from '../../src/kubernetes/checks/devices/node-name-bypasses-claims.ts';
import podRefusedDevices from '../../src/kubernetes/checks/devices/pod-refused-devices.ts';
import resourceClaimStuck from '../../src/kubernetes/checks/devices/resource-claim-stuck.ts';
import userNamespacesUnsupported from '../../src/kubernetes/checks/nodes/user-namespaces-unsupported.ts';
import userNamespacesVolume from '../../src/kubernetes/checks/nodes/user-namespaces-volume.ts';
import type { Json, KubeMetadata, KubeObject } from '../../src/model/kubernetes.ts';
import { ago, namespacedOf, nodeInfoOf, nodeOf, objectOf, podOf } from '../support/kubernetes-objects.ts';
import { scene, type Scene } from './scene.ts';

const gpu = { resources: { limits: { 'vendor.example/gpu': '1' }, requests: { 'vendor.example/gpu': '1' } } };

function withDevice(health: string): KubeObject {
	return podOf('train', {
		container: gpu,
		running: {
			allocatedResourcesStatus: [{ name: 'vendor.example/gpu', resources: [{ resourceID: 'gpu-0', health }] }],
		},
	});
}

function offering(has: string, gives: string): KubeObject {
	return nodeOf('w-1', {
		status: {
			capacity: { cpu: '4', 'vendor.example/gpu': has },
			allocatable: { cpu: '4', 'vendor.example/gpu': gives },
		},
	});
}

function pluginOn(ready: number): KubeObject {
	const template = {
		metadata: { labels: { app: 'plugin' } },
		spec: { containers: [{ name: 'main', image: 'plugin:1' }] },
	};
	return namespacedOf('apps/v1', 'DaemonSet', 'gpu-device-plugin', {
		spec: { selector: { matchLabels: { app: 'plugin' } }, template },
		status: { desiredNumberScheduled: 2, currentNumberScheduled: 2, numberMisscheduled: 0, numberReady: ready },
	});
}

function claimOf(deviceClassName: string, meta: Partial<KubeMetadata> = {}): KubeObject {
	return namespacedOf(
		'resource.k8s.io/v1',
		'ResourceClaim',
		'gpu',
		{ spec: { devices: { requests: [{ name: 'one', exactly: { deviceClassName } }] } } },
		meta,
	);
}

/** A claim with an allocated device of a pool, and the device status. */
function holding(device: string, more: Readonly<Record<string, Json>> = {}, states: readonly Json[] = []): KubeObject {
	const where = { driver: 'gpu.example', pool: 'w-1', device };
	return namespacedOf('resource.k8s.io/v1', 'ResourceClaim', 'gpu', {
		spec: { devices: { requests: [{ name: 'one', exactly: { deviceClassName: 'gpu.example' } }] } },
		status: {
			allocation: { devices: { results: [{ request: 'one', ...where, ...more }] } },
			...(states.length > 0 && { devices: [{ ...where, conditions: states }] }),
		},
	});
}

function sliceWith(taints: readonly Json[] = [], resourceSliceCount = 1): KubeObject {
	const device = { name: 'gpu-0', ...(taints.length > 0 && { taints }) };
	return objectOf('resource.k8s.io/v1', 'ResourceSlice', 'w-1-gpu', {
		spec: {
			driver: 'gpu.example',
			pool: { name: 'w-1', generation: 1, resourceSliceCount },
			nodeName: 'w-1',
			devices: [device],
		},
	});
}

const broken = { key: 'example.com/broken', effect: 'NoExecute', timeAdded: ago(5) };
const bindingFailed = {
	type: 'gpu.example/failed',
	status: 'True',
	reason: 'NoFabric',
	message: 'no fabric',
	lastTransitionTime: ago(3),
};

const gpuClass = objectOf('resource.k8s.io/v1', 'DeviceClass', 'gpu.example', { spec: {} });
const confined = { spec: { hostUsers: false } };

function withHandlers(userNamespaces: boolean): KubeObject {
	return nodeOf('w-1', {
		status: { runtimeHandlers: [{ name: '', features: { userNamespaces, recursiveReadOnlyMounts: true } }] },
	});
}

export const deviceScenes: readonly Scene[] = [
	scene(deviceUnhealthy, [{ pods: [withDevice('Healthy')] }], {
		name: 'a GPU is unhealthy',
		given: { pods: [withDevice('Unhealthy')] },
		findings: [{ severity: 'error', message: /container main has unhealthy devices: vendor.example\/gpu gpu-0/ }],
	}),
	scene(
		devicesLost,
		[{ nodes: [offering('2', '2')], pods: [podOf('train', { container: gpu })] }],
		{
			name: 'some devices are lost',
			given: { nodes: [offering('2', '1')] },
			findings: [{ severity: 'warning', message: /1 of 2 vendor\.example\/gpu/ }],
		},
		{
			name: 'all devices are lost',
			given: { nodes: [nodeOf('w-1')], pods: [podOf('train', { container: gpu })] },
			findings: [{ severity: 'error', message: /vendor\.example\/gpu/ }],
		},
	),
	scene(devicePluginDown, [{ daemonSets: [pluginOn(2)] }], {
		name: 'it is down on one node',
		given: { daemonSets: [pluginOn(1)] },
		findings: [{ severity: 'warning', message: /on 1 of 2 nodes/ }],
	}),
	scene(podRefusedDevices, [{ pods: [podOf('train')] }], {
		name: 'the allocation failed',
		given: {
			pods: [
				podOf('train', {
					phase: 'Failed',
					status: {
						reason: 'UnexpectedAdmissionError',
						message: 'Allocate failed due to no healthy devices',
						containerStatuses: [],
					},
				}),
			],
		},
		findings: [{ severity: 'error', message: /by its node: Allocate failed/ }],
	}),
	scene(
		resourceClaimStuck,
		[{ resourceClaims: [claimOf('gpu.example', { creationTimestamp: ago(1) })], deviceClasses: [gpuClass] }],
		{
			name: 'no driver has devices',
			given: { resourceClaims: [claimOf('gpu.example', { creationTimestamp: ago(30) })], deviceClasses: [gpuClass] },
			findings: [{ severity: 'warning', message: /device: no driver publishes/ }],
		},
		{
			name: 'its class is missing',
			given: { resourceClaims: [claimOf('gone.example')] },
			findings: [{ severity: 'error', message: /gone\.example/ }],
		},
	),
	scene(
		claimedDeviceUnfit,
		[
			{ resourceClaims: [holding('gpu-0')], resourceSlices: [sliceWith()] },
			// The other slices of the pool are not published yet.
			{ resourceClaims: [holding('gpu-7')], resourceSlices: [sliceWith([], 2)] },
		],
		{
			name: 'the device is gone',
			given: { resourceClaims: [holding('gpu-7')], resourceSlices: [sliceWith()] },
			findings: [{ severity: 'error', message: /device gpu\.example\/w-1\/gpu-7, which.*driver/ }],
		},
		{
			name: 'the device is tainted',
			given: { resourceClaims: [holding('gpu-0')], resourceSlices: [sliceWith([broken])] },
			findings: [
				{ severity: 'warning', message: /device gpu\.example\/w-1\/gpu-0, which is tainted: example\.com\/broken/ },
			],
		},
		{
			name: 'binding failed',
			given: {
				resourceClaims: [
					holding(
						'gpu-0',
						{ bindingConditions: ['gpu.example/ready'], bindingFailureConditions: ['gpu.example/failed'] },
						[bindingFailed],
					),
				],
				resourceSlices: [sliceWith()],
			},
			findings: [{ severity: 'error', message: /could not be bound: gpu.example\/failed no fabric/ }],
		},
	),
	scene(nodeNameBypassesClaims, [{ jobs: [jobOf({})] }], {
		name: 'a Job names its node',
		given: { jobs: [jobOf({ nodeName: 'w-1', resourceClaims: [{ name: 'g', resourceClaimName: 'gpu' }] })] },
		findings: [{ severity: 'error', message: /w-1 and.*claims.*devices/ }],
	}),
	scene(
		userNamespacesUnsupported,
		[
			{ pods: [podOf('safe', confined)], nodes: [withHandlers(true)] },
			{ pods: [podOf('plain')], nodes: [withHandlers(false)] },
		],
		{
			name: 'the runtime lacks support',
			given: { pods: [podOf('safe', confined)], nodes: [withHandlers(false)] },
			findings: [{ severity: 'error', message: /the runtime of Node\/w-1/ }],
		},
		{
			name: 'the kernel is too old',
			given: {
				pods: [podOf('safe', confined)],
				nodes: [nodeOf('w-1', { status: { nodeInfo: nodeInfoOf('v1.36.3', { kernelVersion: '5.15.0-91-generic' }) } })],
			},
			findings: [{ severity: 'error', message: /kernel 5\.15/ }],
		},
	),
	scene(userNamespacesVolume, [{ pods: [podOf('safe', confined)] }], {
		name: 'a volume uses NFS',
		given: {
			pods: [
				podOf('safe', {
					spec: { hostUsers: false, volumes: [{ name: 'share', nfs: { server: 'nfs', path: '/' } }] },
				}),
			],
		},
		findings: [{ severity: 'warning', message: /requests a user namespace and mounts an/ }],
	}),
];

function jobOf(spec: Readonly<Record<string, Json>>): KubeObject {
	return namespacedOf('batch/v1', 'Job', 'train', {
		spec: { template: { spec: { restartPolicy: 'Never', containers: [{ name: 'main', image: 'app:1' }], ...spec } } },
	});
}
