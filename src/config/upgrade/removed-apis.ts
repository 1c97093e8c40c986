import { locateLine, type Location } from '../../model/finding.ts';
import { positionIn } from '../parse/location.ts';
import type { SourceFile } from '../parse/source.ts';

type Removal = readonly [minor: number, apiVersion: string, kinds: RegExp, replacement?: string];

/** The API versions that Kubernetes 1.22 and later no longer serve. Source: its deprecated API migration guide. */
const removals: readonly Removal[] = [
	[22, 'admissionregistration.k8s.io/v1beta1', /WebhookConfiguration$/, 'admissionregistration.k8s.io/v1'],
	[22, 'apiextensions.k8s.io/v1beta1', /^CustomResourceDefinition$/, 'apiextensions.k8s.io/v1'],
	[22, 'apiregistration.k8s.io/v1beta1', /^APIService$/, 'apiregistration.k8s.io/v1'],
	[22, 'certificates.k8s.io/v1beta1', /^CertificateSigningRequest$/, 'certificates.k8s.io/v1'],
	[22, 'extensions/v1beta1', /^Ingress$/, 'networking.k8s.io/v1'],
	[22, 'networking.k8s.io/v1beta1', /^Ingress/, 'networking.k8s.io/v1'],
	[22, 'rbac.authorization.k8s.io/v1beta1', /Role/, 'rbac.authorization.k8s.io/v1'],
	[22, 'scheduling.k8s.io/v1beta1', /^PriorityClass$/, 'scheduling.k8s.io/v1'],
	[22, 'storage.k8s.io/v1beta1', /^(?:CSIDriver|StorageClass)$/, 'storage.k8s.io/v1'],
	[25, 'autoscaling/v2beta1', /^HorizontalPodAutoscaler$/, 'autoscaling/v2'],
	[25, 'batch/v1beta1', /^CronJob$/, 'batch/v1'],
	[25, 'discovery.k8s.io/v1beta1', /^EndpointSlice$/, 'discovery.k8s.io/v1'],
	[25, 'node.k8s.io/v1beta1', /^RuntimeClass$/, 'node.k8s.io/v1'],
	[25, 'policy/v1beta1', /^PodDisruptionBudget$/, 'policy/v1'],
	[25, 'policy/v1beta1', /^PodSecurityPolicy$/],
	[26, 'autoscaling/v2beta2', /^HorizontalPodAutoscaler$/, 'autoscaling/v2'],
	[26, 'flowcontrol.apiserver.k8s.io/v1beta1', /./, 'flowcontrol.apiserver.k8s.io/v1'],
	[27, 'storage.k8s.io/v1beta1', /^CSIStorageCapacity$/, 'storage.k8s.io/v1'],
	[29, 'flowcontrol.apiserver.k8s.io/v1beta2', /./, 'flowcontrol.apiserver.k8s.io/v1'],
	[32, 'flowcontrol.apiserver.k8s.io/v1beta3', /./, 'flowcontrol.apiserver.k8s.io/v1'],
];

export function mayUseRemovedApi(text: string): boolean {
	return removals.some(([, apiVersion]) => text.includes(apiVersion));
}

export interface RemovedApi {
	readonly minor: number;
	readonly apiVersion: string;
	readonly kind: string;
	readonly replacement: string | undefined;
	readonly location: Location;
}

/** The objects of a file whose API version a release has removed. It reads only their heads, so it also works for templates. */
export function findRemovedApis(source: SourceFile): RemovedApi[] {
	const found: RemovedApi[] = [];
	let start = 0;
	for (const text of mayUseRemovedApi(source.text) ? source.text.split(/^(?=---)/m) : []) {
		// A chart that has two versions chooses between them.
		const [head, alternative] = text.matchAll(/^apiVersion: *["']?([\w./]+)/gm);
		const kind = /^kind: *["']?(\w+)/m.exec(text)?.[1] ?? '';
		const removal = removals.find(([, apiVersion, kinds]) => apiVersion === head?.[1] && kinds.test(kind));
		if (head && removal && !alternative) {
			const [minor, apiVersion, , replacement] = removal;
			found.push({
				minor,
				apiVersion,
				kind,
				replacement,
				location: locateLine({ file: source.path, line: positionIn(source, start + head.index).line }),
			});
		}
		start += text.length;
	}
	return found;
}
