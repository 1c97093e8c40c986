import { stringify } from 'yaml';

const faultyPod = {
	apiVersion: 'v1',
	kind: 'Pod',
	metadata: { name: 'etcd', namespace: 'kube-system' },
	spec: { hostNetwork: true, containers: [{ name: 'etcd', command: ['etcd', '--quota-backend-bytes=8GB'] }] },
};

function workload(kind: string, name: string, container: object): object {
	const spec = { template: { spec: { containers: [{ name, ...container }] } } };
	return { apiVersion: 'apps/v1', kind, metadata: { name }, spec };
}

const deployment = (index: number): object => workload('Deployment', `web-${index}`, { image: 'web:1' });

const etcd = (index: number): object =>
	workload('StatefulSet', `store-${index}`, {
		image: 'registry.k8s.io/etcd:3.6.5-0',
		command: ['etcd', `--name=store-${index}`, '--data-dir=/var/lib/etcd', '--auto-compaction-retention=1h'],
	});

function definition(index: number): object {
	const field = { type: 'string', description: 'The address of etcd, as the API server uses it. '.repeat(3) };
	const properties = Object.fromEntries(Array.from({ length: 300 }, (_, at) => [`field${at}`, { ...field }]));
	const spec = { versions: [{ name: 'v1', schema: { openAPIV3Schema: { type: 'object', properties } } }] };
	return {
		apiVersion: 'apiextensions.k8s.io/v1',
		kind: 'CustomResourceDefinition',
		metadata: { name: `d${index}` },
		spec,
	};
}

const asDocuments = (objects: readonly object[]): string => objects.map(each => stringify(each)).join('---\n');
const listOf = (items: readonly object[]): object => ({ apiVersion: 'v1', items, kind: 'List', metadata: {} });

function filled(bytes: number, object: (index: number) => object, write = asDocuments): string {
	const sample = Array.from({ length: 10 }, (_, index) => object(10_000 + index));
	const length = Math.round((10 * bytes) / write(sample).length);
	return write([...Array.from({ length }, (_, index) => object(index)), faultyPod]);
}

/** The texts of files with about so many bytes in total, as Helm, Kustomize and `kubectl get` write them. */
export const manifestShapes: Readonly<Record<string, (bytes: number) => string[]>> = {
	deployments: bytes => [filled(bytes, deployment)],
	definitions: bytes => [filled(bytes, definition)],
	etcd: bytes => [filled(bytes, etcd)],
	files: bytes => Array.from({ length: bytes / 100_000 }, () => filled(100_000, deployment)),
	list: bytes => [filled(bytes, deployment, items => stringify(listOf(items), { indentSeq: false }))],
	json: bytes => [filled(bytes, deployment, items => JSON.stringify(listOf(items), undefined, 4))],
};
