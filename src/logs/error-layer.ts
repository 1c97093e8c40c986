import type { Layer } from '../model/layer.ts';

const controlPlanePod =
	/kube-system[/_](?:etcd|kube-(?:apiserver|controller-manager|scheduler))-|\b(?:etcd|kube-(?:apiserver|controller-manager|scheduler))-[\w.-]{1,253}_kube-system|Name:(?:etcd|kube-(?:apiserver|controller-manager|scheduler))-/;

/** How the kubelet, the runtime and the controllers name the object that they work on. */
const workload =
	/\b(?:pod|PVC|deployment|replicaSet|statefulSet|daemonSet|job|cronjob|HPA|service|volumeName)="|\b(?:[Ee]rror syncing|for) (?:pod|volume)\b|PodSandbox|StartContainer|PullImage|\bsync(?:ing)? "[\w.-]+\/|desired number of replicas|invalid bearer token/;

const addedApi = /webhook|APIService|OpenAPI|metrics\.k8s\.io|\*v1\.PartialObjectMetadata/;

const programLayers: Readonly<Record<string, Layer>> = {
	containerd: 'runtime',
	crio: 'runtime',
	'cri-dockerd': 'runtime',
	kubelet: 'kubelet',
	etcd: 'etcd',
	'kube-apiserver': 'api-server',
	'kube-controller-manager': 'controllers',
	'kube-scheduler': 'controllers',
	capi: 'controllers',
};

export function isAboutControlPlanePod(text: string): boolean {
	return controlPlanePod.test(text);
}

/** The error concerns one application, not the program that logs it. */
export function isAboutWorkload(text: string): boolean {
	return workload.test(text) && !isAboutControlPlanePod(text);
}

/** The layer of an error whose meaning is not known: that of its subject, or else of its program. */
export function findErrorLayer(text: string, program: string | undefined): Layer {
	if (isAboutWorkload(text)) {
		return 'workloads';
	}
	return addedApi.test(text) ? 'admission' : (programLayers[program ?? ''] ?? 'setup');
}
