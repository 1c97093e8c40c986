import valueData from '../data/kubernetes-values.json' with { type: 'json' };
import { isIn, kubernetesFlag } from './kubernetes-flags.ts';

interface KnownValue {
	readonly first?: number;
	readonly last?: number;
	/** Current names, if this is an old name. */
	readonly aliasOf?: string;
}

// Safe because a test validates every entry.
const lists = valueData as Readonly<Record<string, Readonly<Record<string, KnownValue>>>>;

/** Flags whose allowed items are in a separate list. */
const listOf: Readonly<Record<string, string>> = {
	'admission-control': 'admission-plugins',
	'disable-admission-plugins': 'admission-plugins',
	'enable-admission-plugins': 'admission-plugins',
	controllers: 'controllers',
	'tls-cipher-suites': 'tls-cipher-suites',
};

/** Allowed values of a flag in a version, or in any version; undefined if all are allowed. */
export function allowedValues(
	component: string,
	flag: string,
	minor: number | undefined,
): readonly string[] | undefined {
	// Each cloud provider has its own controllers.
	if (component === 'cloud-controller-manager' && flag === 'controllers') {
		return undefined;
	}
	const list = lists[listOf[flag] ?? ''];
	if (list && kubernetesFlag(component, flag)) {
		return Object.entries(list)
			.filter(([, value]) => minor === undefined || isIn(value, minor))
			.map(([name]) => name);
	}
	const { values, valuesBy } = kubernetesFlag(component, flag) ?? {};
	return valuesBy && minor === undefined
		? [...new Set(valuesBy.flatMap(([, each]) => each))]
		: (valuesBy?.findLast(([since]) => since <= (minor ?? Infinity))?.[1] ?? values);
}

/** The version that removed a value; undefined if it never existed. */
export function removedValue(flag: string, value: string): number | undefined {
	const last = lists[listOf[flag] ?? '']?.[value]?.last;
	return last === undefined ? undefined : last + 1;
}

/** The items of a value as the component compares them. */
export function itemsOfValue(component: string, flag: string, text: string): string[] {
	const isList = kubernetesFlag(component, flag)?.type === 'list';
	const items = isList ? text.split(',').map(item => item.trim()) : [text];
	// `-name` disables a controller, and `*` stands for the default ones.
	return flag === 'controllers'
		? items.filter(item => item !== '*').map(item => item.replace(/^-/, ''))
		: items.filter(item => item !== '');
}
