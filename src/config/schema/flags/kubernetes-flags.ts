import { memoize } from '../../../base/memoize.ts';
import flagData from '../data/kubernetes-flags.json' with { type: 'json' };
import { etcdFlag } from '../etcd/etcd-flags.ts';
import { newestKubernetes } from '../kubernetes-versions.ts';

/** A flag of a Kubernetes component. Versions are minor versions of Kubernetes 1.x. */
export interface KubernetesFlag {
	/** `string` if missing. */
	readonly type?: string;
	readonly default?: string;
	/** Defaults that changed, each with the first version that has it. */
	readonly defaultBy?: readonly (readonly [since: number, value: string])[];
	/** Allowed values; for lists, the allowed items. */
	readonly values?: readonly string[];
	/** Earlier lists of values, each with the first version that has it. */
	readonly valuesBy?: readonly (readonly [since: number, values: readonly string[]])[];
	readonly path?: 'file' | 'dir';
	/** Smallest and largest number or duration. */
	readonly min?: string;
	readonly max?: string;
	/** First version that enforces `min`; missing: all do. */
	readonly minSince?: number;
	/** First version with the flag; missing: 1.24 or earlier. */
	readonly first?: number;
	/** Last version with the flag; missing: the newest one has it. */
	readonly last?: number;
	readonly deprecated?: number;
	/** The deprecation was withdrawn in this version. */
	readonly deprecatedUntil?: number;
	/** The key in the configuration file of kubelet and kube-proxy. */
	readonly field?: string;
}

export const oldestMinor = 24;
export const newestMinor = newestKubernetes.minor;

// Safe because a test validates every entry.
const flags = flagData as unknown as Readonly<Record<string, Readonly<Record<string, KubernetesFlag>>>>;

export const kubernetesComponents: readonly string[] = Object.keys(flags);

export function kubernetesFlag(component: string, flag: string): KubernetesFlag | undefined {
	const own = flags[component];
	return own && Object.hasOwn(own, flag) ? own[flag] : undefined;
}

/** Flags and values that only the builds for Windows have. The generated table is from the builds for Linux. */
const windowsFlags: Readonly<Record<string, readonly string[]>> = {
	kubelet: ['windows-priorityclass', 'windows-service'],
	'kube-proxy': [
		'enable-dsr',
		'forward-healthcheck-vip',
		'network-name',
		'proxy-mode=kernelspace',
		'root-hnsendpoint-name',
		'source-vip',
		'windows-service',
	],
};

/** Whether only Windows has a flag, or a value written as `flag=value`. */
export function isForWindows(component: string, term: string): boolean {
	return windowsFlags[component]?.includes(term) ?? false;
}

/** Whether a version has a flag, gate or value; without a version, whether all versions in the tables have it. */
export function isIn(entry: { readonly first?: number; readonly last?: number }, minor: number | undefined): boolean {
	const { first = oldestMinor, last = Infinity } = entry;
	return minor === undefined
		? first <= oldestMinor && last >= newestMinor
		: Math.max(minor, oldestMinor) >= first && minor <= last;
}

/** Flags that a version has; without a version, flags of any version in the tables. */
export function kubernetesFlagNames(component: string, minor?: number): string[] {
	return Object.entries(flags[component] ?? {})
		.filter(([, flag]) => (minor === undefined ? (flag.last ?? Infinity) >= oldestMinor : isIn(flag, minor)))
		.map(([name]) => name);
}

const fieldsIn = memoize((own: Readonly<Record<string, KubernetesFlag>>) =>
	Object.entries(own).flatMap(([flag, { field, last = Infinity }]) =>
		field === undefined || last < oldestMinor ? [] : [{ flag, field, path: field.split('.') }],
	),
);

/** The flags of a component that have a field in its configuration file. */
export function flagFieldsOf(component: string): Readonly<ReturnType<typeof fieldsIn>> {
	return fieldsIn(flags[component] ?? {});
}

/** The type of a flag; undefined for unknown flags. */
export function typeOfFlag(component: string, flag: string): string | undefined {
	const known = component === 'etcd' ? undefined : kubernetesFlag(component, flag);
	return component === 'etcd' ? etcdFlag(flag)?.type : known && (known.type ?? 'string');
}
