import type { Version } from '../../base/version.ts';
import { fieldAt, itemSites, sitesAt, type Site } from '../analysis/config-tree.ts';
import { argumentsAt, type Setting } from '../schema/settings.ts';
import { byDefault, canHideFields, readField, readScalar, type Value } from './value.ts';

/** A flag on the command line that kubeadm writes. */
export interface Flag {
	/** Without the dashes that kubeadm adds. */
	readonly name: string;
	readonly value: Value;
	/** The item of `extraArgs`; missing if kubeadm sets the flag itself. */
	readonly setting?: Setting;
	readonly isPatched?: true;
}

/** The first patch release that does, by minor version. Source: pull requests 135400 and 135850 to 135853 of Kubernetes. */
const keepsOrderSince: Readonly<Record<number, number>> = { 32: 12, 33: 8, 34: 4, 35: 1 };

/** Whether kubeadm puts `extraArgs` after its own flags, in their order. Without an exact version, the newest patch release counts. */
export function keepsOrder({ minor, patch }: Version, isExact: boolean): boolean {
	return minor >= 32 && (!isExact || patch >= (keepsOrderSince[minor] ?? 0));
}

export function readExtraArgs(root: Site | undefined, path: string): Flag[] {
	const site = root && fieldAt(root, ...path.split('.'));
	const flags = argumentsAt(site).map(setting => ({ name: setting.written, value: readArgument(setting), setting }));
	// A map has each key once, and no order.
	return site?.node.kind === 'map' ? sorted([...new Map(flags.map(flag => [flag.name, flag])).values()]) : flags;
}

/** Whether a placeholder can stand for further arguments. */
export function canHideArguments(root: Site | undefined, path: string): boolean {
	const site = root && fieldAt(root, ...path.split('.'));
	if (!site) {
		return readField(root, path) !== undefined;
	}
	const names = [...itemSites(site), ...sitesAt(site, ['*', 'name'])];
	return [site, ...names].some(canHideFields);
}

function readArgument({ site, text }: Setting): Value {
	return text === undefined ? { ...readScalar(site), isUnknown: true } : { text, sites: [site] };
}

/** The value that kubeadm reads for its own decisions: the last one. */
export function findArgument(flags: readonly Flag[], name: string): Value | undefined {
	return flags.findLast(flag => flag.name === name)?.value;
}

/** The whole command line: an argument replaces kubeadm's flag of the same name. */
export function mergeFlags(
	defaults: Readonly<Record<string, string | Value | undefined>>,
	extraArgs: readonly Flag[],
	isOrderKept: boolean,
): Flag[] {
	const replaced = new Set(extraArgs.map(({ name }) => name));
	const kept = Object.entries(defaults).flatMap(([name, value]) =>
		value === undefined || replaced.has(name)
			? []
			: [{ name, value: typeof value === 'string' ? byDefault(value) : value }],
	);
	return isOrderKept ? [...sorted(kept), ...extraArgs] : sorted([...kept, ...extraArgs]);
}

function sorted(flags: readonly Flag[]): Flag[] {
	return flags.toSorted((a, b) => compareTexts(a.name, b.name) || compareTexts(a.value.text, b.value.text));
}

/** The order of Go, which does not depend on the language. */
export function compareTexts(a: string, b: string): number {
	return a < b ? -1 : Number(a > b);
}
