import { readKinds } from '../../app/browse/kinds.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { lineCleaner } from '../../base/secrets.ts';
import { listedSettingsOf } from '../../kubernetes/analysis/listed/listed-settings.ts';
import { recordedObject } from '../../kubernetes/analysis/recorded-values.ts';
import { removeSecrets } from '../../kubernetes/client/held-objects.ts';
import type { ReadableCluster } from '../../kubernetes/client/open-cluster.ts';
import type { Facts } from '../../model/facts.ts';
import { kubernetesResources, resourceInWords, type ResourceName } from '../../model/kubernetes-resources.ts';
import type { KubeObject } from '../../model/kubernetes.ts';
import type { Answer } from '../bounded.ts';
import { contains } from '../evidence.ts';
import type { Evidence } from '../tool.ts';

interface Query {
	readonly kind?: string;
	readonly namespace?: string;
	readonly name?: string;
}

interface Item {
	readonly name: string;
	readonly namespace?: string | undefined;
	read(): unknown;
}

interface Source {
	/** The kind, and then its other names. */
	readonly names: readonly string[];
	list(): Promise<readonly Item[]>;
}

export async function answerObjects({ facts, objects }: Evidence, query: Query, signal: AbortSignal): Promise<Answer> {
	const { kind, namespace, name } = query;
	const isAsked = ({ names }: Source): boolean => names.some(each => each.toLowerCase() === kind?.toLowerCase());
	if (/^secrets?$/i.test(kind ?? '')) {
		throw new ExpectedError(t('The tools never read Secrets.'));
	}
	const own = listMachines(facts);
	// Hosts are read when the API server is down, so they must not wait for it.
	const others = objects && !own.some(isAsked) ? await listServed(objects, query, signal) : listRecorded(facts);
	const sources = [...own, ...others].filter(({ names }) => !names.includes('secrets') && !names.includes('Secret'));
	const source = sources.find(isAsked);
	if (!source) {
		return { ...(kind !== undefined && { unknownKind: kind }), kinds: sources.map(({ names }) => names[0]) };
	}
	const label = (item: Item): string => [item.namespace, item.name].filter(Boolean).join('/');
	const items = (await source.list()).filter(
		item => (namespace ?? item.namespace) === (item.namespace ?? namespace) && contains(label(item), name),
	);
	const [exact, ...namesakes] = items.filter(item => item.name === name || label(item) === name);
	return exact && namesakes.length === 0
		? { object: await exact.read() }
		: { count: items.length, names: items.map(label) };
}

async function listServed(cluster: ReadableCluster, { namespace }: Query, signal: AbortSignal): Promise<Source[]> {
	const { lists } = cluster;
	return (await readKinds(cluster, signal)).kinds.map(kind => ({
		names: [kind.kind, kind.plural, resourceInWords(kind)],
		list: async () => {
			const query = kind.namespaced && namespace !== undefined ? { namespace } : {};
			const { objects } = await lists.all({ ...kind, metadataOnly: true }, signal, query);
			return objects.map(({ metadata }) => ({
				...metadata,
				read: async () => redact(await lists.one(kind, metadata.namespace, metadata.name, signal)),
			}));
		},
	}));
}

/** Several lists can have the same kind, and some have only metadata. */
function listRecorded(facts: Partial<Facts>): Source[] {
	// The keys of the table are its type.
	const lists = (Object.keys(kubernetesResources) as ResourceName[]).filter(name => facts[name]?.served);
	return [...Map.groupBy(lists, name => kubernetesResources[name].plural)].map(([plural, names]) => {
		const isWhole = ({ kind }: KubeObject): boolean => kind !== 'PartialObjectMetadata';
		const all = names
			.flatMap(name => facts[name]?.objects ?? [])
			.sort((a, b) => Number(isWhole(a)) - Number(isWhole(b)));
		const distinct = new Map(all.map(object => [`${object.metadata.namespace}/${object.metadata.name}`, object]));
		return {
			names: [all.find(isWhole)?.kind ?? plural, plural, plural.slice(0, -1)],
			list: async () => [...distinct.values()].map(object => ({ ...object.metadata, read: () => redact(object) })),
		};
	});
}

/** An object keeps the same texts as in a recording, because a secret has no reliable name or format. */
function redact(object: KubeObject | undefined): unknown {
	if (!object) {
		throw new ExpectedError(t('This object no longer exists.'));
	}
	const data = listedSettingsOf(object);
	return removeSecrets({ ...recordedObject(object), ...(data && { data }) });
}

function listMachines(facts: Partial<Facts>): Source[] {
	const { hosts = [], statuses = [] } = facts;
	const members = statuses.map(({ endpoint, memberName }): Item => ({
		name: memberName || endpoint,
		read: () =>
			Object.fromEntries(
				(
					[
						'statuses',
						'memberLists',
						'alarms',
						'health',
						'linearizableReads',
						'certificates',
						'authentication',
					] as const
				).map(fact => [fact, facts[fact]?.find(reply => reply.endpoint === endpoint)]),
			),
	}));
	const machines = hosts.flatMap((host): Item[] => {
		if (!('state' in host)) {
			return [{ name: host.name, read: () => host.failure }];
		}
		const { files: _files, components, certificates, stamps, ...rest } = host.state;
		return [
			{ name: host.name, read: () => rest },
			{ name: `${host.name}/certificates`, read: () => certificates },
			{ name: `${host.name}/file-modes`, read: () => stamps },
			...components.map(({ log: _log, ...each }) => ({ name: `${host.name}/${each.component}`, read: () => each })),
		];
	});
	const files = hosts.flatMap(host =>
		('state' in host ? host.state.files : []).map(({ path, text }): Item => ({
			name: `${host.name}:${path}`,
			read: () => text.split('\n').map(lineCleaner()),
		})),
	);
	return Object.entries({ EtcdMember: members, Host: machines, HostFile: files })
		.filter(([, items]) => items.length > 0)
		.map(([kind, items]) => ({ names: [kind], list: async () => items }));
}
