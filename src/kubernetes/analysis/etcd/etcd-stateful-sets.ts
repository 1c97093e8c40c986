import { memoize } from '../../../base/memoize.ts';
import { isHttp, isLoopback, isUnspecified } from '../../../base/hosts.ts';
import { t } from '../../../base/localize.ts';
import { shellCommand } from '../../../base/shell/shell-command.ts';
import type { Facts } from '../../../model/facts.ts';
import {
	fieldOf,
	itemsOf,
	numberOf,
	textOf,
	type Json,
	type KubeObject,
	type StatefulSetEtcd,
	type StatefulSetMember,
} from '../../../model/kubernetes.ts';
import { etcdContainerIn, etcdFlagsOf, variableNames } from './etcd-container.ts';
import { statefulSetNameOf } from '../pods.ts';
import type { EtcdPod } from './etcd-pods.ts';
import { booleanFlag } from '../../../model/flags.ts';

/** A StatefulSet that runs etcd, with the pods that it owns. */
export interface EtcdSet {
	readonly namespace: string;
	readonly name: string;
	readonly uid: string;
	/** Missing if the user can list only pods. */
	readonly object?: KubeObject | undefined;
	readonly pods: readonly KubeObject[];
}

/** A pod that exists or should exist, and how to query it. */
export interface SetPod extends EtcdPod {
	/** A missing pod is made from the template. */
	readonly object: KubeObject;
	readonly exists: boolean;
	readonly spec: Json | undefined;
	/** The host name that the server certificate should have; missing if the pod does not show one. */
	readonly serverName: string | undefined;
}

/** More than any etcd cluster has. */
const maxMembers = 15;

/** Whether an object is a StatefulSet that runs etcd, or one of its pods. */
export function isOfEtcdSet(object: KubeObject): boolean {
	return object.kind === 'StatefulSet'
		? etcdContainerIn(fieldOf(object, 'spec', 'template', 'spec')) !== undefined
		: statefulSetNameOf(object) !== undefined && etcdContainerIn(fieldOf(object, 'spec')) !== undefined;
}

/** Pods are assigned by their owner, because the labels of two StatefulSets can be equal. */
export function etcdSetsIn(statefulSets: readonly KubeObject[], pods: readonly KubeObject[]): EtcdSet[] {
	const sets = new Map<string, EtcdSet & { readonly pods: KubeObject[] }>();
	for (const object of statefulSets.filter(isOfEtcdSet)) {
		const { namespace = '', name, uid } = object.metadata;
		sets.set(`${namespace}/${name}`, { namespace, name, uid, object, pods: [] });
	}
	for (const pod of findPodsOfSets(pods)) {
		const { namespace = '', ownerReferences = [] } = pod.metadata;
		const { name = '', uid = '' } = ownerReferences.find(({ kind }) => kind === 'StatefulSet') ?? {};
		const set = sets.get(`${namespace}/${name}`) ?? { namespace, name, uid, pods: [] };
		set.pods.push(pod);
		sets.set(`${namespace}/${name}`, set);
	}
	return [...sets.values()].sort((a, b) => labelOfSet(a).localeCompare(labelOfSet(b)));
}

export function labelOfSet({ namespace, name }: Pick<EtcdSet, 'namespace' | 'name'>): string {
	return `${namespace}/${name}`;
}

/** The options of `quorum diagnose` that select it. */
export function optionsOfSet({ namespace, name }: EtcdSet): string {
	return shellCommand(['--namespace', namespace, '--statefulset', name]);
}

export function replicasOf({ object }: EtcdSet): number | undefined {
	return object && (numberOf(object, 'spec', 'replicas') ?? 1);
}

/** The pods that exist and those that should, in order. */
export function podsOfSet(set: EtcdSet): SetPod[] {
	const first = numberOf(set.object, 'spec', 'ordinals', 'start') ?? 0;
	const wanted = Array.from(
		{ length: Math.min(replicasOf(set) ?? 0, maxMembers) },
		(_, index) => `${set.name}-${first + index}`,
	);
	const existing = new Map(set.pods.map(pod => [pod.metadata.name, pod]));
	const pods = [...new Set([...wanted, ...existing.keys()])]
		.sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))
		.map(name => describePod(set, name, existing.get(name)));
	// Replies are told apart by their URL.
	const isShared = ({ clientUrl }: SetPod): boolean => pods.filter(pod => pod.clientUrl === clientUrl).length > 1;
	return pods.map(pod => (isShared(pod) ? { ...pod, clientUrl: withHost(pod.clientUrl, dnsNameOf(pod.object)) } : pod));
}

/** `existing` is missing for a pod that the template describes. */
export function describePod({ namespace, object: set }: EtcdSet, name: string, existing?: KubeObject): SetPod {
	const object = existing ?? createFromTemplate(set, namespace, name);
	const spec = etcdContainerIn(fieldOf(object, 'spec'));
	const flags = etcdFlagsOf(spec, object);
	const advertised = listOf(flags['advertise-client-urls']).filter(url => isKnown(url) && isHttp(url));
	const own = advertised.filter(url => !isLoopback(url) && !isUnspecified(url));
	const listen = listOf(flags['listen-client-urls']);
	const scheme = schemeOf([...listen, ...listOf(flags['advertise-client-urls'])], flags, spec);
	const port = portOf(listen.find(url => url.startsWith(scheme)) ?? listen[0]) ?? clientPortOf(spec);
	const url = own.find(each => each.includes(`//${name}.`)) ?? own[0];
	const named = url ?? advertised.find(isLoopback);
	const certificates = scheme === 'https' ? readCertificateFiles(flags) : undefined;
	const metricsPort = portOf(listOf(flags['listen-metrics-urls']).find(each => !each.startsWith('https:')));
	return {
		namespace,
		name,
		container: textOf(spec, 'name') ?? 'etcd',
		node: textOf(object, 'spec', 'nodeName') ?? '',
		memberName: flags['name'] !== undefined && isKnown(flags['name']) ? flags['name'] : name,
		clientUrl: url?.startsWith(`${scheme}:`) ? url : `${scheme}://${dnsNameOf(object)}:${port}`,
		clientPort: port,
		...(metricsPort !== undefined && { metricsPort }),
		...(certificates && { certificates }),
		variables: variableNames(spec),
		flags,
		object,
		exists: existing !== undefined,
		spec,
		serverName: flags['etcd-server-name'] ?? (named === undefined ? undefined : new URL(named).hostname),
	};
}

function createFromTemplate(set: EtcdSet['object'], namespace: string, name: string): KubeObject {
	return {
		apiVersion: 'v1',
		kind: 'Pod',
		metadata: { namespace, name, uid: '' },
		spec: {
			containers: itemsOf(set, 'spec', 'template', 'spec', 'containers'),
			subdomain: textOf(set, 'spec', 'serviceName'),
		},
	};
}

function readCertificateFiles(flags: SetPod['flags']): SetPod['certificates'] {
	const [ca, cert, key] = [
		flags['trusted-ca-file'] ?? flags['sidecar-ca-cert-bundle-path'],
		// Gardener's wrapper of etcd has a client certificate.
		flags['etcd-client-cert-path'] ?? flags['cert-file'],
		flags['etcd-client-key-path'] ?? flags['key-file'],
	];
	return cert === undefined || key === undefined ? undefined : { ca, cert, key };
}

function listOf(urls: string | undefined): string[] {
	return (urls ?? '').split(',').flatMap(url => url.trim() || []);
}

function isKnown(value: string): boolean {
	return !/[$`]/.test(value);
}

function portOf(url: string | undefined): number | undefined {
	const port = Number(/:(\d{1,5})\/?$/.exec(url ?? '')?.[1]);
	return port > 0 && port < 65_536 ? port : undefined;
}

function clientPortOf(container: Json | undefined): number {
	const port = itemsOf(container, 'ports').find(each => /client/.test(textOf(each, 'name') ?? ''));
	return numberOf(port, 'containerPort') ?? 2379;
}

/** Where a script or a file sets the URLs, certificates show that TLS is on. */
function schemeOf(
	urls: readonly string[],
	flags: Readonly<Record<string, string>>,
	container: Json | undefined,
): string {
	const written = urls.map(url => /^(https?):/.exec(url)?.[1]).find(scheme => scheme !== undefined);
	const hasCertificates =
		['cert-file', 'etcd-client-cert-path'].some(flag => flags[flag]) ||
		booleanFlag(flags, 'auto-tls') ||
		itemsOf(container, 'volumeMounts').some(mount =>
			/\b(?:ssl|tls|certs?|pki)\b/.test(textOf(mount, 'mountPath') ?? ''),
		);
	return written ?? (hasCertificates ? 'https' : 'http');
}

function dnsNameOf(pod: KubeObject): string {
	return [pod.metadata.name, textOf(pod, 'spec', 'subdomain'), pod.metadata.namespace, 'svc'].filter(Boolean).join('.');
}

function withHost(url: string, host: string): string {
	return url.replace(/\/\/(?:\[[^\]]*\]|[^:/]*)/, `//${host}`);
}

/** The mount that contains a path of the container, and its volume. */
export function mountOf(
	{ spec, object }: SetPod,
	path: string,
): { readonly mount: Json; readonly folder: string; readonly volume: Json | undefined } | undefined {
	const [found] = itemsOf(spec, 'volumeMounts')
		.map(mount => ({ mount, folder: (textOf(mount, 'mountPath') ?? '').replace(/\/$/, '') }))
		.filter(({ folder }) => `${path}/`.startsWith(`${folder}/`))
		.sort((a, b) => b.folder.length - a.folder.length);
	const volumes = itemsOf(object, 'spec', 'volumes');
	return found && { ...found, volume: volumes.find(each => textOf(each, 'name') === textOf(found.mount, 'name')) };
}

/** What the report needs of a pod. A recording does not keep the command and the variables from which this is read. */
export function memberOfPod(pod: SetPod, etcdctl: readonly string[]): StatefulSetMember {
	const data = mountOf(pod, pod.flags['data-dir'] ?? '');
	const isKept = ['persistentVolumeClaim', 'hostPath'].some(kind => fieldOf(data?.volume, kind) !== undefined);
	return {
		pod: pod.name,
		container: pod.container,
		name: pod.memberName,
		clientUrl: pod.clientUrl,
		etcdctl,
		folder: data?.folder ?? '/tmp',
		isPersistent: isKept,
	};
}

/** Set if the run is about the etcd in a StatefulSet, and not about the cluster. */
export function selectedSetOf({ etcdAccess }: Partial<Facts>): StatefulSetEtcd | undefined {
	return etcdAccess?.statefulSet;
}

/** For the report of the cluster itself. */
export function notesOnSets(facts: Partial<Facts>): string[] {
	const sets = selectedSetOf(facts) ? [] : etcdSetsIn(facts.statefulSets?.objects ?? [], []);
	const [first] = sets;
	if (!first) {
		return [];
	}
	const names = sets.slice(0, 3).map(labelOfSet);
	if (sets.length > names.length) {
		names.push(t('{0} more', sets.length - names.length));
	}
	return [
		t(
			'etcd in a StatefulSet is not part of this diagnosis: {0}. Select it with `{1}`, or in the view Clusters.',
			names.join(', '),
			optionsOfSet(first),
		),
	];
}

/** Cached: tens of thousands of pods are judged again after each change. */
const findPodsOfSets = memoize((pods: readonly KubeObject[]) => pods.filter(isOfEtcdSet));
