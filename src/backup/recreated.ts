import { helmReleaseOf } from '../kubernetes/analysis/managers/find-manager.ts';
import {
	conditionsOf,
	fieldOf,
	itemsOf,
	jsonEntriesOf,
	textOf,
	type Json,
	type KubeObject,
} from '../model/kubernetes.ts';

/** `Pod` for the core group, otherwise `Deployment.apps`: custom resources use the names of built-in kinds, too. */
export function groupKindOf({ apiVersion, kind }: Pick<KubeObject, 'apiVersion' | 'kind'>): string {
	return apiVersion.includes('/') ? `${kind}.${apiVersion.slice(0, apiVersion.indexOf('/'))}` : kind;
}

/** Records of the running cluster, which its components write again. */
export const transientKinds = new Set([
	'Event',
	'Lease.coordination.k8s.io',
	'IPAddress.networking.k8s.io',
	'VolumeAttachment.storage.k8s.io',
	'CSIStorageCapacity.storage.k8s.io',
	'CertificateSigningRequest.certificates.k8s.io',
	'PodCertificateRequest.certificates.k8s.io',
]);

/** A controller would create these with other content: a new password, a new CA, an empty volume. */
const dataKinds = new Set(['Secret', 'ConfigMap', 'PersistentVolumeClaim', 'PersistentVolume']);

/** Controllers create these from a template, and do not adopt them from users. */
const instanceKinds = new Set([
	'Pod',
	'ReplicaSet.apps',
	'ControllerRevision.apps',
	'Job.batch',
	'EndpointSlice.discovery.k8s.io',
	'ResourceClaim.resource.k8s.io',
]);

/** Field managers that apply the manifests of users. */
const usersTools = /^(kubectl|helm|argocd|kustomize-controller|clusterctl|kapp|terraform)/i;

/** Whether there is evidence that the cluster creates the object again. `service` is the Service of an Endpoints object. */
export function isRecreated(object: KubeObject, service?: KubeObject): boolean {
	const { name, labels = {}, ownerReferences = [] } = object.metadata;
	const controller = ownerReferences.find(owner => owner.controller);
	const kind = groupKindOf(object);
	switch (kind) {
		case 'Endpoints':
			return service === undefined || jsonEntriesOf(service, 'spec', 'selector').length > 0;
		case 'ServiceAccount':
			return name === 'default' ? jsonEntriesOf(settingsOfAccount(object)).length === 0 : isGenerated(object);
		case 'ConfigMap':
			return ['kube-root-ca.crt', 'openshift-service-ca.crt'].includes(name);
		case 'PersistentVolumeClaim':
			// An ephemeral volume: the pod does not start with a claim that it does not own.
			return controller?.kind === 'Pod';
		case 'APIService.apiregistration.k8s.io':
			return 'kube-aggregator.kubernetes.io/automanaged' in labels;
		default:
			return (
				transientKinds.has(kind) ||
				(instanceKinds.has(kind) ? controller !== undefined : !dataKinds.has(kind) && isGenerated(object))
			);
	}
}

/** Whether the program that set the controller reference also wrote the content. Otherwise it only adopted the object. */
function isGenerated(object: KubeObject): boolean {
	const controller = object.metadata.ownerReferences?.find(owner => owner.controller);
	const writers = itemsOf(object, 'metadata', 'managedFields').filter(entry =>
		jsonEntriesOf(entry, 'fieldsV1').some(([name]) => name !== 'f:metadata' && name !== 'f:status'),
	);
	const reference = ['fieldsV1', 'f:metadata', 'f:ownerReferences', `k:{"uid":"${controller?.uid}"}`];
	return (
		writers.some(entry => fieldOf(entry, ...reference) !== undefined) &&
		!writers.some(entry => usersTools.test(textOf(entry, 'manager') ?? ''))
	);
}

/** What a ServiceAccount has in addition to one that the controller has just created. */
export function settingsOfAccount(account: KubeObject): Readonly<Record<string, Json>> {
	const pick = (from: Json | KubeObject | undefined, names: readonly string[]) =>
		jsonEntriesOf(from).filter(([name]) => names.includes(name));
	const metadata = pick(fieldOf(account, 'metadata'), ['labels', 'annotations']);
	const settings = pick(account, ['imagePullSecrets', 'automountServiceAccountToken']);
	return Object.fromEntries(metadata.length > 0 ? [...settings, ['metadata', Object.fromEntries(metadata)]] : settings);
}

/** Whether the object stands for work that has ended. A new one would do the work again. */
export function isFinished(object: KubeObject): boolean {
	switch (groupKindOf(object)) {
		case 'Job.batch':
			return conditionsOf(object).some(
				({ type, status }) =>
					status === 'True' && ['Complete', 'Failed', 'SuccessCriteriaMet', 'FailureTarget'].includes(type),
			);
		case 'Pod':
			return ['Succeeded', 'Failed'].includes(textOf(object, 'status', 'phase') ?? '');
		default:
			// As in the runs of Tekton, Velero, Argo Workflows and CloudNativePG.
			return ['completionTime', 'completionTimestamp', 'finishedAt', 'stoppedAt'].some(name =>
				textOf(object, 'status', name),
			);
	}
}

/** Whether a new object would do its work from the beginning, such as a migration. A Job does not: it is restored suspended. */
export function repeatsWork(object: KubeObject): boolean {
	switch (groupKindOf(object)) {
		case 'Job.batch':
			return false;
		case 'Pod':
			return ['Never', 'OnFailure'].includes(textOf(object, 'spec', 'restartPolicy') ?? '');
		default:
			return ['startTime', 'startTimestamp', 'startedAt'].some(name => textOf(object, 'status', name));
	}
}

/** Whether `helm upgrade` applies the object again. */
export function isOfHelm(object: KubeObject): boolean {
	return helmReleaseOf(object) !== undefined;
}
