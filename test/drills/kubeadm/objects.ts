/** The objects of the system that are in use, and those of the shop. */
import { setTimeout } from 'node:timers/promises';
import type { Applied, Target } from '../drill.ts';
import { mapValues } from '../targets/service.ts';
import { listWrongValues, mistype } from '../targets/values.ts';
import type { Cluster } from './cluster.ts';
import { auditLog } from './node-files.ts';
import { stale } from './services.ts';

type ApiObject = ReturnType<typeof JSON.parse>;

/** Changes a copy of the object, and returns the words by which a report can point at the change. */
type Edit = (object: ApiObject) => string[];

const rbac = '/apis/rbac.authorization.k8s.io/v1';
const systemPods = '/api/v1/namespaces/kube-system/pods';
const groups = {
	ClusterRole: rbac,
	ClusterRoleBinding: rbac,
	Role: rbac,
	RoleBinding: rbac,
	ConfigMap: '/api/v1',
	Service: '/api/v1',
	ServiceAccount: '/api/v1',
	Deployment: '/apis/apps/v1',
	DaemonSet: '/apis/apps/v1',
};

export async function listObjectTargets(cluster: Cluster): Promise<Target[]> {
	const lists = Object.entries(groups).map(async ([kind, group]) => {
		const { items, apiVersion } = await cluster.read(`${group}/${kind.toLowerCase()}s`);
		return items.map((item: ApiObject) => ({ ...item, kind, apiVersion }));
	});
	const objects = (await Promise.all(lists)).flat();
	const pods = (await cluster.read(systemPods)).items.filter(({ spec }) => spec.serviceAccountName);
	const granted = await readGrants(cluster);
	const isInUse = (object: ApiObject) => {
		const { kind, metadata } = object;
		if (groups[kind] === rbac) return granted.has(`${kind} ${metadata.name}`);
		if (kind === 'ConfigMap' || kind === 'ServiceAccount') return findReaders(object, objects, pods).length > 0;
		return metadata.namespace === 'kube-system' || metadata.name === 'web';
	};
	return objects.filter(isInUse).map(object => makeTarget(cluster, object, findReaders(object, objects, pods)));
}

/** Most roles are never used. The audit log says which have allowed a request, other than those of a joining node. */
async function readGrants({ controlPlanes }: Cluster): Promise<Set<string>> {
	const script = `grep -v '"username":"system:bootstrap' ${auditLog} | grep -o 'RBAC: allowed by [^}]* to ' | sort -u`;
	const reasons = (await Promise.all(controlPlanes.map(host => host.run(script)))).join('');
	return new Set([...reasons.matchAll(/(\w+) \\"([^\\/]+)/g)].map(([, kind, name]) => `${kind} ${name}`));
}

/** The labels of the system's pods that read the object, or get its rights, only when they start. */
function findReaders({ kind, metadata, subjects }: ApiObject, all: ApiObject[], pods: ApiObject[]): string[] {
	const { name, namespace } = metadata;
	const bindings = all.filter(({ roleRef }) => roleRef?.kind === kind && roleRef.name === name);
	const accounts = [...(subjects ?? []), ...bindings.flatMap(each => each.subjects ?? [])].map(each => each.name);
	const reads = ({ spec, metadata: pod }: ApiObject) => {
		if (groups[kind] === rbac) return accounts.includes(spec.serviceAccountName);
		if (namespace !== 'kube-system') return false;
		if (kind === 'ConfigMap') return spec.volumes.some(({ configMap }) => configMap?.name === name);
		return kind === 'ServiceAccount' ? spec.serviceAccountName === name : pod.name.startsWith(`${name}-`);
	};
	return [...new Set<string>(pods.filter(reads).map(pod => pod.metadata.labels['k8s-app']))];
}

function wordsOf({ kind, metadata: { name, namespace }, subjects = [] }: ApiObject): string[] {
	const named = [` ${name}`, ` "${name}"`, `/${name}`, ...(namespace ? [` ${namespace}/${name}`] : [])].map(
		rest => kind + rest,
	);
	if (groups[kind] !== rbac) return named;
	// The API server names who was refused, and not the role.
	const accounts = subjects.filter(each => each.namespace).map(each => `${each.namespace}:${each.name}`);
	return [...named, ...(name.includes(':') ? [name] : []), ...accounts];
}

function makeTarget(cluster: Cluster, object: ApiObject, readers: readonly string[]): Target {
	const { request } = cluster;
	const { name, namespace, labels, annotations } = object.metadata;
	const list = `${groups[object.kind]}${namespace ? `/namespaces/${namespace}` : ''}/${object.kind.toLowerCase()}s`;
	const original = { ...object, metadata: { name, namespace, labels, annotations }, status: undefined };
	const apply = async (change: () => Promise<unknown>) => {
		await change();
		if (readers.length === 0) return;
		// A kubelet has a cache of the ConfigMaps.
		await setTimeout(1000);
		for (const label of readers) {
			await request(`${systemPods}?labelSelector=k8s-app=${label}&gracePeriodSeconds=1`, { method: 'DELETE' });
		}
	};
	const put = (body: object) => () => request(`${list}/${name}`, { method: 'PUT', body });
	const edited = (edit: Edit) => async (): Promise<Applied> => {
		const copy = structuredClone(original);
		const words = edit(copy);
		await apply(put(copy));
		return { words, undo: () => apply(put(original)) };
	};
	const removed = async (): Promise<Applied> => {
		await apply(() => request(`${list}/${name}`, { method: 'DELETE' }));
		return { words: wordsOf(object), undo: () => apply(() => request(list, { body: original })) };
	};
	const changes = { removed, ...mapValues(listEdits(object), edited) };
	return { kind: 'object', name: `${object.kind} ${name}`, isShared: true, changes };
}

function listEdits(object: ApiObject): Record<string, Edit> {
	const words = wordsOf(object);
	const set = (field: (copy: ApiObject) => ApiObject, values: object, ...named: string[]): Edit => {
		return copy => {
			Object.assign(field(copy), values);
			return named;
		};
	};
	const { rules, subjects, spec, data, kind } = object;
	if (rules) {
		const keep = (verbs: RegExp) =>
			rules.map(rule => ({ ...rule, verbs: rule.verbs.filter(verb => verbs.test(verb)) }));
		const only = (verbs: RegExp) => set(copy => copy, { rules: keep(verbs).filter(rule => rule.verbs[0]) }, ...words);
		return { 'read-only': only(/^(get|list|watch)$/), 'without-list': only(/^(?!list|\*)/) };
	}
	if (subjects)
		return { 'subject-mistyped': set(copy => copy.subjects[0], { name: mistype(subjects[0].name) }, ...words) };
	if (data) return listDataEdits(data, words);
	if (kind === 'Service') {
		const selector = mapValues<string, string>(spec.selector, mistype);
		const ports = spec.ports.map(port => ({ ...port, targetPort: port.targetPort + 1000 }));
		return {
			'selector-mistyped': set(copy => copy.spec, { selector }, 'selector', ...Object.values(selector)),
			'other-port': set(copy => copy.spec, { ports }, 'targetPort', 'target port', String(ports[0].targetPort)),
		};
	}
	if (!spec) return {};
	const image = spec.template.spec.containers[0].image.replace(/[^/]+(?=:)/, mistype);
	return {
		'image-mistyped': set(copy => copy.spec.template.spec.containers[0], { image }, image),
		'stale-selector': set(
			copy => copy.spec.template.spec,
			{ nodeSelector: { pool: 'old' } },
			'nodeSelector',
			'node selector',
			'pool=old',
		),
		...(kind === 'Deployment' && {
			'scaled-down': set(copy => copy.spec, { replicas: 0 }, '0 replicas', 'scaled to 0', 'replicas: 0'),
		}),
	};
}

/** Without its settings for conntrack, kube-proxy would change those of the whole machine. So no line is removed. */
function listDataEdits(data: Record<string, string>, words: string[]): Record<string, Edit> {
	const edits = Object.entries(data).flatMap(([key, text]) =>
		// An address, a path, or the zone of CoreDNS and its plugin.
		[...text.matchAll(/https:\/\/\S+|(?<=: )\/\S+|kubernetes(?= )|cluster\.local/g)].flatMap(([value], index) =>
			Object.entries(listWrongValues(key, value, stale))
				.filter(([, wrong]) => wrong !== '')
				.map(([change, wrong]): [string, Edit] => [
					`${key} ${index + 1} ${change}`,
					copy => {
						copy.data[key] = text.replace(value, wrong);
						return [...words, key, wrong.replace(/^\w+:\/\//, '')].filter(word => !value.includes(word));
					},
				]),
		),
	);
	return Object.fromEntries(edits);
}
