import { createHash } from 'node:crypto';
import { ExpectedError, messageOf } from '../../../base/errors.ts';
import { finish } from '../../../base/node/yielding.ts';
import { isObject } from '../../../base/shapes.ts';
import { t } from '../../../base/localize.ts';
import { readPlainYamlInSteps } from '../../../config/parse/yaml/plain-yaml.ts';
import { serviceAccountKubeconfig } from './service-account.ts';
import { readKubeconfigText } from './kubeconfig-text.ts';

/** Names and addresses in a kubeconfig, without secrets. */
export interface Kubeconfig {
	readonly file: string;
	readonly currentContext?: string;
	readonly contexts: readonly KubeContext[];
	readonly servers: ReadonlyMap<string, string>;
	readonly users: ReadonlySet<string>;
	/** Hashes of the items, such as `clusters/NAME`, and of the CA of a cluster, by `authority/NAME`. */
	readonly digests: ReadonlyMap<string, string>;
}

export interface KubeContext {
	readonly name: string;
	readonly cluster: string;
	readonly user: string;
	readonly namespace?: string;
}

type Section = (typeof sections)[number];

/** Finds an item by its name. */
export type FindItem = (section: Section, name: string) => Readonly<Record<string, unknown>> | undefined;

/** A name or argument such as `e2`, `12:30` or `2026-01-01` is a text. */
const textKeys = new Set([
	...['current-context', 'name', 'cluster', 'user', 'namespace', 'server', 'tls-server-name'],
	...['token', 'username', 'password', 'as', 'as-uid', 'as-groups', 'args', 'value', 'client-id', 'client-secret'],
]);

const sections = ['clusters', 'contexts', 'users'] as const;

/** Reads the names in a kubeconfig. Throws `ExpectedError` if it is invalid or cannot be read. */
export async function readKubeconfig(file: string): Promise<Kubeconfig> {
	return namesOf(file, await readWhole(file));
}

/** Reads the items, including secrets; use it only to connect. */
export async function readItems(file: string): Promise<FindItem> {
	const config = await readWhole(file);
	return (section, name) => listOf(config, section).find(each => textOf(each['name']) === name);
}

async function readWhole(file: string): Promise<Readonly<Record<string, unknown>>> {
	const text = serviceAccountKubeconfig(file, process.env) ?? (await readKubeconfigText(file)).text;
	const value = (await parse(text, file)) ?? {};
	if (!isObject(value) || !['', 'Config'].includes(textOf(value['kind']))) {
		throw new ExpectedError(t('{0} is not a kubeconfig.', file));
	}
	sections.forEach(section => refuseRepeated(file, section, itemsOf(value, section)));
	return value;
}

/** Like kubectl, also if the context does not use that name. */
function refuseRepeated(file: string, section: Section, items: readonly Readonly<Record<string, unknown>>[]): void {
	for (const [name, named] of Map.groupBy(items, item => textOf(item['name']))) {
		if (named.length > 1) {
			throw new ExpectedError(t('{0}: the name "{1}" occurs twice in {2}. Rename or remove one.', file, name, section));
		}
	}
}

async function parse(text: string, file: string): Promise<unknown> {
	if (/^\s*\{/.test(text)) {
		try {
			return JSON.parse(text);
		} catch {
			// Flow-style YAML looks similar to JSON.
		}
	}
	try {
		return await finish(readPlainYamlInSteps(text, textKeys));
	} catch (error) {
		throw new ExpectedError(t('{0}: {1}', file, messageOf(error)));
	}
}

function namesOf(file: string, config: Readonly<Record<string, unknown>>): Kubeconfig {
	const currentContext = textOf(config['current-context']);
	const inner = (item: Readonly<Record<string, unknown>>, key: string) => (isObject(item[key]) ? item[key] : {});
	const contexts = listOf(config, 'contexts').map(item => contextOf(textOf(item['name']), inner(item, 'context')));
	return {
		file,
		...(currentContext !== '' && { currentContext }),
		contexts,
		servers: new Map(
			listOf(config, 'clusters').map(item => [textOf(item['name']), textOf(inner(item, 'cluster')['server'])]),
		),
		users: new Set(listOf(config, 'users').map(item => textOf(item['name']))),
		digests: new Map([
			...contexts.map(context => [`contexts/${context.name}`, digestOf(context)] as const),
			...(['clusters', 'users'] as const).flatMap(section =>
				listOf(config, section).map(item => [`${section}/${textOf(item['name'])}`, digestOf(item)] as const),
			),
			...listOf(config, 'clusters').map(item => {
				const { 'certificate-authority-data': data, 'certificate-authority': path } = inner(item, 'cluster');
				return [`authority/${textOf(item['name'])}`, digestOf(textOf(data) || textOf(path))] as const;
			}),
		]),
	};
}

/** The deepest value that matters is that of a variable of a credential plugin. */
const maxDepth = 5;

function digestOf(item: unknown): string {
	const hash = createHash('sha256');
	// Aliases can repeat a value many times, or contain themselves.
	const seen = new Set<object>();
	const add = (value: unknown, depth: number): void => {
		if (typeof value !== 'object' || value === null) {
			hash.update(`${String(value)}\n`);
		} else if (depth < maxDepth && !seen.has(value)) {
			seen.add(value);
			// kubectl sorts the keys when it writes the file.
			for (const [key, inner] of Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1))) {
				hash.update(`${key}:`);
				add(inner, depth + 1);
			}
		}
	};
	add(item, 0);
	return hash.digest('hex');
}

function contextOf(name: string, { cluster, user, namespace }: Readonly<Record<string, unknown>>): KubeContext {
	const space = textOf(namespace);
	return { name, cluster: textOf(cluster), user: textOf(user), ...(space !== '' && { namespace: space }) };
}

function listOf(config: Readonly<Record<string, unknown>>, section: Section): Readonly<Record<string, unknown>>[] {
	// A context that names no user or cluster gets the one without a name.
	return itemsOf(config, section).filter(item => section !== 'contexts' || textOf(item['name']) !== '');
}

function itemsOf(config: Readonly<Record<string, unknown>>, section: Section): Readonly<Record<string, unknown>>[] {
	const list = config[section];
	return Array.isArray(list) ? list.filter(isObject) : [];
}

function textOf(value: unknown): string {
	return typeof value === 'string' ? value : typeof value === 'number' ? String(value) : '';
}
