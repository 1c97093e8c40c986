import assert from 'node:assert/strict';
import { findChanges } from '../../../../src/model/changes/find-changes.ts';
import { judgeRecorded } from '../../../support/judged-drills.ts';
import { conditionsAs } from '../../../support/kubernetes-objects.ts';

type Edit = (facts) => unknown;

const named = (list, name: string) => list.objects.find(({ metadata }) => metadata.name === name);
const isOf = (name: string) => (each: { metadata }) => each.metadata.name.startsWith(name);
const remove = (list, name: string) => (list.objects = list.objects.filter(each => !isOf(name)(each)));

/** The faults are models: edits of the recording of a healthy lab. */
function findFix(...edits: readonly Edit[]) {
	const { causes } = judgeRecorded('kubeadm-4-009/ssh', facts => edits.forEach(edit => edit(facts)));
	const { steps } = causes[0] ?? assert.fail('No cause.');
	return { text: steps[0]?.text.split('. ')[0], kinds: findChanges(steps).map(({ kind }) => kind) };
}

const withoutKubeadm: Edit = facts => (facts.kubeadmConfig = {});

describe('An add-on of kubeadm', () => {
	const scaleDown: Edit = ({ deployments, pods }) => {
		const coreDns = named(deployments, 'coredns');
		coreDns.spec.replicas = 0;
		coreDns.status = { observedGeneration: coreDns.metadata.generation };
		remove(pods, 'coredns');
	};
	const withoutEndpoints: Edit = ({ endpointSlices }) => remove(endpointSlices, 'kube-dns');

	it('gets its replicas back, unless another server has taken its place', () => {
		assert.deepEqual(findFix(scaleDown, withoutEndpoints), {
			text: 'In Deployment kube-system/coredns, change spec.replicas from 0 to 2',
			kinds: ['patch-object'],
		});
		assert.deepEqual(findFix(scaleDown).kinds, []);
		assert.deepEqual(findFix(scaleDown, withoutEndpoints, withoutKubeadm).kinds, []);
	});

	function failToPull(image: string): Edit {
		return ({ daemonSets, pods }) => {
			const set = named(daemonSets, 'kube-proxy');
			set.spec.template.spec.containers[0].image = image;
			Object.assign(set.status, { numberReady: 0, numberAvailable: 0, numberUnavailable: 2 });
			for (const { spec, status } of pods.objects.filter(isOf('kube-proxy'))) {
				const waiting = { reason: 'ErrImagePull', message: `failed to pull and unpack image "${image}": not found` };
				spec.containers[0].image = image;
				Object.assign(status, {
					phase: 'Pending',
					conditions: conditionsAs({ PodScheduled: 'True', Ready: 'False' }),
					containerStatuses: [{ name: 'kube-proxy', image, ready: false, restartCount: 0, state: { waiting } }],
				});
			}
		};
	}

	it('gets the name of its image corrected, although no older pod is left', () => {
		assert.deepEqual(findFix(failToPull('registry.k8s.io/kube-proyx:v1.34.3')), {
			text: 'In DaemonSet kube-system/kube-proxy, change image from registry.k8s.io/kube-proyx:v1.34.3 to registry.k8s.io/kube-proxy:v1.34.3',
			kinds: ['patch-object'],
		});
	});

	it('keeps an image that can be meant', () => {
		for (const image of ['k8s.io/kube-proxy:v1.34.99', 'k8s.io/own-proxy:v1.34.3', 'example/kube-proyx:v1.34.3']) {
			assert.deepEqual(findFix(failToPull(`registry.${image}`)).kinds, [], image);
		}
	});

	const deleteAccount: Edit = ({ serviceAccounts, deployments }) => {
		const message =
			'pods "coredns-" is forbidden: error looking up service account: serviceaccount "coredns" not found';
		const { status } = named(deployments, 'coredns');
		status.conditions = conditionsAs({ Available: 'False', ReplicaFailure: ['True', 'FailedCreate', message] });
		Object.assign(status, { replicas: 0, readyReplicas: 0, availableReplicas: 0, unavailableReplicas: 2 });
		remove(serviceAccounts, 'coredns');
	};
	const withoutPods: Edit = ({ pods }) => remove(pods, 'coredns');

	it('gets its account back, and is then tried again', () => {
		assert.deepEqual(findFix(deleteAccount, withoutPods, withoutEndpoints), {
			text: 'Create ServiceAccount kube-system/coredns as kubeadm does.',
			kinds: ['create-account', 'retry'],
		});
		assert.deepEqual(findFix(deleteAccount, withoutPods, withoutEndpoints, withoutKubeadm).kinds, []);
	});
});
