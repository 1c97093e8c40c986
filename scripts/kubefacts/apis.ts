import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { startCluster } from '../../test/support/etcd-cluster.ts';
import { startOn, type KubeApiServer } from '../../test/support/kube-apiserver.ts';
import type { ReleaseSources } from './release.ts';
import { readTable, writeTable } from './tables.ts';

export interface ReleaseApis {
	/** The group versions that `--runtime-config` accepts, such as `batch/v1beta1`. They need not be served. */
	readonly registered: readonly string[];
	/** With all APIs and feature gates on, such as `batch/v1 CronJob`. */
	readonly served: readonly string[];
}

type MinorsByName = Readonly<Record<string, readonly number[]>>;

interface ApiTable {
	/** Such as `server 1.34.3`. */
	readonly origins: Readonly<Record<string, string>>;
	readonly registered: MinorsByName;
	readonly served: MinorsByName;
}

const tablePath = 'config/schema/data/kubernetes-apis.json';

/** The patch release that was read for a minor version. */
export function findApiOrigin(minor: number): string {
	return readTable<ApiTable>(tablePath).origins[minor]?.split(' ')[1] ?? `1.${minor}.0`;
}

/** Writes the APIs of a release into their table, and returns the served ones. */
export async function updateApis({ minor, patch, folderOf }: ReleaseSources): Promise<readonly string[]> {
	const table = readTable<ApiTable>(tablePath);
	const { registered, served } = readApisOfSources(folderOf('kubernetes'));
	await writeTable(tablePath, {
		origins: { ...table.origins, [minor]: `sources 1.${minor}.${patch}` },
		registered: withRelease(table.registered, registered, minor),
		served: withRelease(table.served, served, minor),
	});
	return served;
}

function withRelease(before: MinorsByName, names: readonly string[], minor: number): MinorsByName {
	const rows = [...new Set([...Object.keys(before), ...names])].sort().map(name => {
		const others = (before[name] ?? []).filter(each => each !== minor);
		return [name, names.includes(name) ? [...others, minor].sort((a, b) => a - b) : others] as const;
	});
	return Object.fromEntries(rows.filter(([, minors]) => minors.length > 0));
}

/** The servers for CRDs and for aggregated APIs register these. Their sources are in other modules. */
const ofDelegates = ['apiextensions.k8s.io', 'apiregistration.k8s.io'].flatMap(group => [
	`${group}/v1`,
	`${group}/v1beta1`,
]);

interface Operation {
	readonly 'x-kubernetes-group-version-kind'?: {
		readonly group: string;
		readonly version: string;
		readonly kind: string;
	};
}

/** `folder` has the module `k8s.io/kubernetes`. Its OpenAPI file is the answer of a server with all APIs on. */
function readApisOfSources(folder: string): ReleaseApis {
	const read = (...path: readonly string[]): string => readFileSync(join(folder, ...path), 'utf8');
	const packages = [...read('pkg/controlplane/import_known_versions.go').matchAll(/pkg\/apis\/(\w+)\/install"/g)];
	const registered = packages.flatMap(([, name = '']) => {
		const group = /GroupName = "(.*)"/.exec(read('pkg/apis', name, 'register.go'))?.[1];
		const versions = [...read('pkg/apis', name, 'install/install.go').matchAll(/"k8s\.io\/[\w/]+\/(v\d\w*)"/g)];
		return group ? versions.map(([, version]) => `${group}/${version}`) : [];
	});
	const { paths } = JSON.parse(read('api/openapi-spec/swagger.json')) as {
		readonly paths: Readonly<Record<string, { readonly post?: Operation }>>;
	};
	const served = Object.entries(paths).flatMap(([path, { post }]) => {
		const type = post?.['x-kubernetes-group-version-kind'];
		return type?.group && !path.includes('{name}') ? `${type.group}/${type.version} ${type.kind}` : [];
	});
	return { registered: [...registered, ...ofDelegates].sort(), served: served.sort() };
}

/**
 * Starts the API server of a minor version, such as `1.34`. No API lists what is registered, so it gets all `candidates` in
 * `--runtime-config`, and starts again without each one that it refuses.
 */
export async function askServerForApis(minor: string, candidates: readonly string[]): Promise<ReleaseApis> {
	const etcd = await startCluster({ size: 1 });
	try {
		let registered = candidates;
		for (;;) {
			const answer = await startWith(minor, etcd.endpoints, registered);
			if (Array.isArray(answer)) {
				registered = registered.filter(each => !answer.includes(each));
				continue;
			}
			try {
				const served = await listServed(answer);
				const discovered = served.map(each => each.split(' ')[0] ?? '');
				return { registered: [...new Set([...registered, ...discovered])].sort(), served };
			} finally {
				await answer.close();
			}
		}
	} finally {
		await etcd.close();
	}
}

type Server = Pick<KubeApiServer, 'request' | 'close'>;

/** The running server, or the group versions that it names as it exits. */
async function startWith(
	minor: string,
	endpoints: readonly string[],
	versions: readonly string[],
): Promise<Server | string[]> {
	const flags = [
		`--runtime-config=api/all=true,${versions.map(each => `${each}=true`).join()}`,
		'--feature-gates=AllAlpha=true,AllBeta=true',
	];
	try {
		return await startOn({ endpoints: [...endpoints], close: () => Promise.resolve() }, { minor, flags });
	} catch (error) {
		const named = /(?:group version|unknown api groups) ([\w./,]+)/.exec(String(error))?.[1]?.split(',') ?? [];
		const refused = versions.filter(each => named.includes(each) || named.includes(each.split('/')[0] ?? ''));
		if (refused.length === 0) {
			throw error;
		}
		return refused;
	}
}

async function listServed(server: Server): Promise<string[]> {
	const { groups } = JSON.parse((await server.request('GET', '/apis')).body) as {
		readonly groups: readonly { readonly versions: readonly { readonly groupVersion: string }[] }[];
	};
	const served: string[] = [];
	for (const { groupVersion } of groups.flatMap(({ versions }) => versions)) {
		const { resources } = JSON.parse((await server.request('GET', `/apis/${groupVersion}`)).body) as {
			readonly resources: readonly { readonly name: string; readonly kind: string }[];
		};
		served.push(...resources.filter(({ name }) => !name.includes('/')).map(({ kind }) => `${groupVersion} ${kind}`));
	}
	return served.sort();
}
