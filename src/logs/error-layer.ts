import { findLayer } from '../model/dependencies/programs.ts';
import type { Layer } from '../model/layer.ts';
import type { ErrorChain } from './error-chain.ts';

const part = '(?:etcd|kube-(?:apiserver|controller-manager|scheduler))';
/** In the words of the kubelet, of its volume manager, and of the runtime. */
const controlPlanePod = new RegExp(
	String.raw`kube-system[/_]${part}-|\b${part}-[\w.-]{1,253}(?:_|,Uid:\w{1,40},Namespace:)kube-system|pod "${part}-(?!\d)|ContainerMetadata\{Name:kube-(?:apiserver|controller-manager|scheduler),`,
);

/** How the kubelet, the runtime and the controllers name the object that they work on. */
const workload =
	/\b(?:pod|PVC|deployment|replicaSet|statefulSet|daemonSet|job|cronjob|HPA|service|volumeName)="|\b(?:[Ee]rror syncing|for) (?:pod|volume)\b|(?:Run|Create|Stop|Kill)PodSandbox|StartContainer|PullImage|\bsync(?:ing)? "[\w.-]+\/|desired number of replicas|invalid bearer token/;

const addedApi = /webhook|APIService|OpenAPI|metrics\.k8s\.io|\*v1\.PartialObjectMetadata/;

/** Whichever pod meets these, the others will, too. */
const ofHost = /^(?:no-space|io-error|too-many-files|clock)$/;

export function isAboutControlPlanePod(text: string): boolean {
	return controlPlanePod.test(text);
}

/** The error concerns one application, not the program that logs it. */
function isAboutWorkload(text: string): boolean {
	return workload.test(text) && !isAboutControlPlanePod(text);
}

/** The container runtime had the error, whoever reports it. */
export function isOfRuntime(text: string): boolean {
	return /OCI runtime|failed to create (?:containerd|shim) task/.test(text);
}

/** The layer that the subject of an error shows, if that is not the one of its last words. */
export function findChainLayer(
	text: string,
	{ target = 'file', failure }: ErrorChain,
	goesOn: boolean,
): Layer | undefined {
	if (target !== 'file' || ofHost.test(failure)) {
		return undefined;
	}
	if (failure === 'not-executable' && isOfRuntime(text)) {
		return 'runtime';
	}
	return goesOn ? findSubjectLayer(text) : undefined;
}

function findSubjectLayer(text: string): Layer | undefined {
	return isAboutWorkload(text) ? 'workloads' : addedApi.test(text) ? 'admission' : undefined;
}

/** The layer of an error whose meaning is not known: that of its subject, or else of its program. */
export function findErrorLayer(text: string, program: string | undefined): Layer {
	return findSubjectLayer(text) ?? findLayer(program ?? '') ?? 'setup';
}
