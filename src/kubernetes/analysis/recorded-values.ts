import { isSecretName, removed } from '../../base/secrets.ts';
import { isObject } from '../../base/shapes.ts';
import type { Facts } from '../../model/facts.ts';
import { kubernetesResources } from '../../model/kubernetes-resources.ts';
import type { KubeObject, Listing } from '../../model/kubernetes.ts';
import { etcdPodsIn } from './etcd/etcd-pods.ts';
import { componentOf, staticComponents } from './pods.ts';

const namesIn = (text: string): ReadonlySet<string> => new Set(text.trim().split(/\s+/));

/** Fields with names, states, times, addresses and messages of controllers. `parent.field` applies only in that place. */
const recordedFields = namesIn(`
	apiVersion apiGroup apiGroups apiVersions group kind uid name names namespace finalizers resource resources verbs scope
	operations operator effect type phase state status reason message note severity health action component controller
	manager subresource provisioner attacher driver device pool class image imageID architecture operatingSystem osImage
	osimage version versions storedVersions strategy protocol scheme port targetPort host hostname subdomain hosts ip address addresses
	usages holderIdentity providerID resourceID podCIDR podCIDRs reportingComponent reportingController
	reportingInstance fieldPath failureMessage failureReason bindingFailureConditions policyTypes accessModes medium
	minAvailable maxUnavailable maxSurge schedule time before startedAt finishedAt certificatesExpiryDate retryPeriod
	minHealthyPeriod timeout nodeStartupTimeout maxUnhealthy unhealthyRange unhealthyLessThanOrEqualTo unhealthyInRange
	mountPath subPath hostPath.path spec.location lastErrors.description nonResourceURLs sideEffects topologyKey
	sessionAffinity ipFamilies namespaces scopes ipBlock.cidr ipBlock.except
	metadata.rebuiltFrom printed.ready printed.restarts taint.key taint.value taints.key taints.value tolerations.key tolerations.value
	matchExpressions.key matchExpressions.values configMapKeyRef.key secretKeyRef.key items.key
`);
const recordedEndings = /[a-z](?:Names?|Namespace|Time|Timestamp|Version|Policy|Mode|Type|Class|IPs?)$|^timeAdded$/;

/** Maps of labels and quantities. */
const recordedMaps = namesIn(
	'labels matchLabels selector nodeSelector limits requests overhead capacity allocatable usage hard used',
);
/** Users choose the keys in these, so a key such as `name` proves nothing. */
const freeMaps = namesIn('annotations data binaryData parameters volumeAttributes options variables value');

const recordedAnnotations =
	/^(?:storageclass\.kubernetes\.io\/is-default-class|kubeadm\.kubernetes\.io\/etcd\.advertise-client-urls|etcd\.(?:k3s|rke2)\.cattle\.io\/(?:node-name|snapshot-token-hash)|machine\.cluster\.x-k8s\.io\/certificates-expiry|controlplane\.cluster\.x-k8s\.io\/remediation-for|deployment\.kubernetes\.io\/revision|deprecated\.daemonset\.template\.generation|rbac\.authorization\.kubernetes\.io\/autoupdate|meta\.helm\.sh\/release-name|argocd\.argoproj\.io\/tracking-id|objectset\.rio\.cattle\.io\/owner-gvk)$/;

/** In an object of a kind that Quorum does not know, a field of the spec can mean anything. */
const knownGroups: ReadonlySet<string> = new Set(Object.values(kubernetesResources).map(({ group }) => group));
const ofAnyKind =
	/^(?:apiVersion|kind|(?:metadata|status)\..+|.+Refs?\.(?:apiVersion|apiGroup|group|kind|name|namespace)|.+\.(?:secretName|matchLabels\..+)|spec\.(?:image|version|providerID))$/;

/** These can be given a login, as in `app:password@db` or `app/password`. */
const userField = /user(?:name)?$|login(?:name)?$/i;
const addressField = /^(?:host(?:name|s)?|ip|address(?:es)?)$/;
const address = /^(?:\w+:\/\/)?(?:[\w.*-]+(?::\d{1,5})?|[\da-f:.]+|\[[\da-f:.]+\](?::\d{1,5})?)(?:\/\d{0,3})?$/i;

/** All that is read from the command of a workload: whether it saves snapshots of etcd. */
const snapshotWords = /\b(?:etcdctl|snapshot|save)\b|etcd-snapshot|etcd-backup|etcdbrctl/g;

/**
 * The facts for a recording. A secret has no reliable name or format, so each text in a Kubernetes object is replaced
 * unless it is listed above. Keys, booleans and other numbers than a password stay.
 */
export function withoutFreeFormValues(facts: Partial<Facts>): Partial<Facts> {
	const entries = Object.entries(facts).map(([name, fact]) => [
		name,
		isListing(fact) ? { ...fact, objects: fact.objects.map(recordedObject) } : fact,
	]);
	// Safe because only strings are replaced, by strings.
	return Object.fromEntries(entries) as Partial<Facts>;
}

function isListing(fact: unknown): fact is Listing {
	return isObject(fact) && Array.isArray(fact['objects']);
}

export function recordedObject(object: KubeObject): KubeObject {
	const isComponent = staticComponents.some(each => each === componentOf(object)) || etcdPodsIn([object]).length > 0;
	const group = object.apiVersion.slice(0, Math.max(0, object.apiVersion.indexOf('/')));
	const isKnown = knownGroups.has(group) || /\.(?:x-)?k8s\.io$/.test(group);
	const textAt = (text: string, whole: readonly string[]): string => {
		// A ControllerRevision has a pod template as its data.
		const isTemplate = object.kind === 'ControllerRevision' && whole.slice(0, 3).join() === 'data,spec,template';
		const path = isTemplate ? whole.slice(1) : whole;
		const [field = '', parent = ''] = path.toReversed();
		if (/^(?:initC|c)ontainers$/.test(parent) && (field === 'command' || field === 'args')) {
			return isComponent ? text : (text.match(snapshotWords)?.join(' ') ?? removed);
		}
		if (userField.test(field) && !recordedMaps.has(parent)) {
			// The API server fills in who has asked for a certificate.
			return group === 'certificates.k8s.io' && parent === 'spec' ? text : removed;
		}
		if (
			text !== '' &&
			((!isKnown && !ofAnyKind.test(path.join('.'))) || (addressField.test(field) && !address.test(text)))
		) {
			return removed;
		}
		return text === '' || isRecorded(path) || (isComponent && parent === 'httpGet' && field === 'path')
			? text
			: removed;
	};
	const copy = (value: unknown, path: readonly string[]): unknown => {
		if (Array.isArray(value)) {
			return value.map(item => copy(item, path));
		}
		if (isObject(value)) {
			return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, copy(item, [...path, key])]));
		}
		if (typeof value === 'number' && isSecretName(path.at(-1) ?? '')) {
			return removed;
		}
		return typeof value === 'string' ? textAt(value, path) : value;
	};
	// Safe because only strings and numbers are replaced, by strings.
	return copy(object, []) as KubeObject;
}

/** `path` has no indexes of lists. */
function isRecorded(path: readonly string[]): boolean {
	const [field = '', parent = ''] = path.toReversed();
	if (path.slice(0, -1).some(step => freeMaps.has(step))) {
		return parent === 'annotations' && recordedAnnotations.test(field);
	}
	return (
		recordedMaps.has(parent) ||
		recordedFields.has(field) ||
		recordedFields.has(`${parent}.${field}`) ||
		recordedEndings.test(field)
	);
}
