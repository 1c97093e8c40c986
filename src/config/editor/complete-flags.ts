import type { Surroundings } from '../analysis/config-check.ts';
import { entriesOf, fieldAt, itemSites, rootOf, scalarOf, type Site } from '../analysis/config-tree.ts';
import { minorOf, parseVersion, type Version } from '../../base/version.ts';
import { t } from '../../base/localize.ts';
import { componentsOf } from '../schema/components.ts';
import { variableOf } from '../schema/fixes/setting-fix.ts';
import { describeFlag } from '../schema/describe.ts';
import { etcdConfigKeys, etcdConfigMinors, type KeyType } from '../schema/etcd/etcd-config-keys.ts';
import { etcdFlag, etcdFlagNames, etcdMinors, flagStatus } from '../schema/etcd/etcd-flags.ts';
import {
	kubernetesComponents,
	kubernetesFlag,
	kubernetesFlagNames,
	newestMinor,
	typeOfFlag,
} from '../schema/flags/kubernetes-flags.ts';
import { factsOfFlag } from '../schema/setting-facts.ts';
import { valueCompletions, type Completion, type Completions } from './completion-item.ts';
import type { Cursor } from './cursor.ts';
import { typeWords } from './hover.ts';
import { componentAt, meaningOf } from './meaning.ts';

export const newest: Version = parseVersion(etcdMinors.at(-1) ?? '') ?? { major: 3, minor: 7, patch: 0 };

interface Flag {
	readonly name: string;
	readonly isDeprecated: boolean;
}

export function availableFlags(component: string, version: Version): Flag[] {
	return component === 'etcd'
		? etcdFlagNames
				.filter(name => flagStatus(name, version) !== 'unknown' && etcdFlag(name)?.type !== 'ignored')
				.map(name => ({ name, isDeprecated: flagStatus(name, version) === 'deprecated' }))
		: kubernetesFlagNames(component, version.major === 1 ? version.minor : newestMinor).map(name => ({
				name,
				isDeprecated: kubernetesFlag(component, name)?.deprecated !== undefined,
			}));
}

/** Lists in K3s and RKE2 files that contain flags without dashes. */
const ofK3s = /^(etcd|kube-apiserver|kube-controller-manager|kube-scheduler|kubelet|kube-proxy)-arg\+?$/;

/** Items such as `quota-backend-bytes=8589934592` in K3s files. */
export function listedFlags({ site, typed, range }: Cursor, around: Surroundings): Completions | undefined {
	const [, component] = site.document.kind === 'k3s' ? (ofK3s.exec(String(site.path.at(-2))) ?? []) : [];
	if (component === undefined || typeof site.path.at(-1) !== 'number') {
		return undefined;
	}
	const [, flag, value] = /^([\w-]+)=(.*)$/.exec(typed) ?? [];
	const version = versionFor(component, site, around);
	if (flag !== undefined && value !== undefined) {
		return { range: tail(range, typed, value), items: valuesOf(component, flag, version) };
	}
	const items = availableFlags(component, version).map(each => ({
		...completionOf(component, each, each.name, version),
		insert: `${each.name}=`,
		asksForMore: hasValues(component, each.name),
	}));
	return { range, items };
}

/** Names of environment variables in a container that runs etcd. */
export function variableNames({ site, range }: Cursor, around: Surroundings): Completions | undefined {
	const { path } = site;
	const root = rootOf(site.document);
	const isName = path.at(-1) === 'name' && path.at(-3) === 'env';
	if (!isName || programIn(fieldAt(root, ...path.slice(0, -3))) !== 'etcd') {
		return undefined;
	}
	const version = versionFor('etcd', site, around);
	const items = availableFlags('etcd', version).map(each => ({
		...completionOf('etcd', each, variableOf(each.name), version),
		insert: variableOf(each.name),
	}));
	return { range, items };
}

/** Words of a command: `--flag=` and its values. */
export function words(cursor: Cursor, around: Surroundings): Completions | undefined {
	const { site, typed, range } = cursor;
	const [list, container] = [site.path.at(-2), site.path.slice(0, -2)];
	if ((list !== 'command' && list !== 'args') || typeof site.path.at(-1) !== 'number') {
		return undefined;
	}
	const root = rootOf(site.document);
	const component = programIn(fieldAt(root, ...container));
	if (component === undefined) {
		return undefined;
	}
	const [, flag, value] = /^--?([\w-]+)=(.*)$/.exec(typed) ?? [];
	const version = versionFor(component, site, around);
	if (flag !== undefined && value !== undefined) {
		return { range: tail(range, typed, value), items: valuesOf(component, flag, version) };
	}
	const present = new Set(
		['command', 'args']
			.flatMap(name => wordsOf(fieldAt(root, ...container, name)))
			.flatMap(word => /^--?([\w-]+)/.exec(word)?.[1] ?? []),
	);
	return {
		range,
		present: [...present].map(name => `--${name}`),
		items: availableFlags(component, version)
			.filter(({ name }) => !present.has(name))
			.map(each => ({
				...completionOf(component, each, `--${each.name}`, version),
				insert: `--${each.name}=`,
				asksForMore: hasValues(component, each.name),
			})),
	};
}

const programs = ['etcd', ...kubernetesComponents];

function programIn(container: Site | undefined): string | undefined {
	const all = ['command', 'args'].flatMap(name => wordsOf(container && fieldAt(container, name)));
	return all.map(word => word.split('/').at(-1) ?? '').find(name => programs.includes(name));
}

function wordsOf(list: Site | undefined): string[] {
	return list ? itemSites(list).map(item => scalarOf(item)?.text ?? '') : [];
}

/** The range of the value at the end of a typed word. In a comma-separated list, only the part after the last comma. */
export function tail({ start, end }: Cursor['range'], typed: string, value: string): Cursor['range'] {
	const last = value.slice(value.lastIndexOf(',') + 1);
	return { start: start + typed.length - last.length, end };
}

export function completeFlagValue(cursor: Cursor, around: Surroundings): Completions | undefined {
	const { site, typed, range } = cursor;
	const isName = site.path.at(-1) === 'name' && componentAt(site.path.slice(0, -2)) !== undefined;
	const meaning = isName ? undefined : meaningOf(site, around);
	if (meaning?.kind !== 'flag') {
		return undefined;
	}
	const items = valuesOf(meaning.component, meaning.flag, meaning.version ?? newest);
	// kubeadm rejects a number or a boolean as the value of an argument.
	const isBare = site.path.includes('extraArgs') && /\s/.test(cursor.file.source.text[range.start - 1] ?? '');
	const quoted = (item: Completion): Completion =>
		isBare && !typed.includes(',') && /^(?:[\d.-]+|true|false|on|off)$/.test(item.insert)
			? { ...item, insert: `"${item.insert}"` }
			: item;
	return { range: tail(range, typed, typed), items: items.map(quoted) };
}

export function valuesOf(component: string, flag: string, version: Version): Completion[] {
	const { values = [], default: usual } = factsOfFlag(component, flag, minorOf(version));
	return valueCompletions(values, usual);
}

export function hasValues(component: string, flag: string): boolean {
	const { values, default: usual } = factsOfFlag(component, flag);
	return values !== undefined || usual !== undefined;
}

/** Keys that etcd's configuration file does not contain yet. */
export function configKeys({ site, column = 0 }: Cursor, around: Surroundings): Completion[] {
	const version = versionFor('etcd', site, around);
	const minor = etcdConfigMinors.includes(minorOf(version)) ? minorOf(version) : (etcdConfigMinors.at(-1) ?? '');
	const all = etcdConfigKeys(minor);
	const section = site.path.at(-1);
	const keys = (section === undefined ? all?.keys : all?.tls) ?? {};
	const present = new Set(entriesOf(site).map(({ key }) => key));
	const prefix = section === 'peer-transport-security' ? 'peer-' : '';
	return Object.entries(keys)
		.filter(([name]) => !present.has(name))
		.map(([name, type]) => ({
			...completionOf('etcd', { name: prefix + name, isDeprecated: isOld(name, version) }, name, version),
			detail: type === 'nanoseconds' ? t('nanoseconds') : typeWords(type),
			insert: name + (type === 'tls' ? `:\n${' '.repeat(column + 2)}` : ': '),
			asksForMore: type === 'tls' || type === 'bool' || hasValues('etcd', prefix + name),
		}));
}

function isOld(key: KeyType | string, version: Version): boolean {
	return flagStatus(key, version) === 'deprecated';
}

/** The version in this document or a related one; for etcd, the newest one by default. */
export function versionFor(component: string, { document }: Site, around: Surroundings): Version {
	return componentsOf(rootOf(document), around, component).find(({ version }) => version)?.version ?? newest;
}

export function completionOf(
	component: string,
	{ name, isDeprecated }: Flag,
	label: string,
	version: Version,
): Omit<Completion, 'insert'> {
	const described = describeFlag(component, name);
	const { default: usual } = factsOfFlag(component, name, minorOf(version));
	const type = typeWords(typeOfFlag(component, name));
	return {
		label,
		kind: 'flag',
		detail: [type, ...(usual === undefined || usual === '' ? [] : [t('default {0}', usual)])]
			.filter(Boolean)
			.join(', '),
		...(described && { documentation: t(described.description) }),
		...(isDeprecated && { isDeprecated }),
	};
}
