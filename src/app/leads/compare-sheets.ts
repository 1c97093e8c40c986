import type { Baseline, Setting, Sheet } from './lead-source.ts';
import { isMasked } from '../../base/masks.ts';

/** A setting that one node has, lacks or has with another value. */
export interface Difference {
	readonly sheet: Sheet;
	readonly key: string;
	readonly own: Setting | undefined;
	readonly expected: Setting | undefined;
	/** Those that have `expected`; empty for a baseline. */
	readonly peers: readonly Sheet[];
	/** See `Baseline`. */
	readonly isDefault?: true | undefined;
}

/** Stands for any name or address of the node in a value. */
export const ownAlias = '<node>';

const escape = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');

/** The value without what differs by nature: the names and addresses of its node, and the order of a list of URLs. */
export function neutralize(value: string, { aliases }: Pick<Sheet, 'aliases'>): string {
	const found = aliases.filter(alias => alias !== '' && value.includes(alias)).sort((a, b) => b.length - a.length);
	const pattern = `(?<![a-z\\d.])\\[?(?:${found.map(escape).join('|')})\\]?(?![a-z\\d])`;
	const text = found.length === 0 ? value : value.replace(new RegExp(pattern, 'gi'), ownAlias);
	return text.includes('://') ? text.split(',').sort().join() : text;
}

/** Puts the address of the node into a text with the expected value of a difference, if `nodes` has only that node. */
export function fillAlias(text: string, difference: Difference, nodes: readonly string[]): string {
	const isUnique = nodes.length === 1 && difference.expected?.value.split(ownAlias).length === 2;
	return text.replaceAll(ownAlias, (isUnique ? findUsedAlias(difference) : undefined) ?? ownAlias);
}

/** A node has several names and addresses, so only the present value shows which one is meant. Only IPv4 fits into every URL as it is. */
function findUsedAlias({ own, sheet }: Difference): string | undefined {
	const isUsed = (alias: string): boolean => neutralize(own?.value ?? '', { aliases: [alias] }).includes(ownAlias);
	const [only, ...others] = new Set(sheet.aliases.filter(isUsed));
	return others.length === 0 && /^[\d.]+$/.test(only ?? '') ? only : undefined;
}

/** The settings in which a sheet differs from all its peers, while most of these agree. */
export function compareWithPeers(sheet: Sheet, peers: readonly Sheet[]): Difference[] {
	const keys = new Set([sheet, ...peers].flatMap(({ settings }) => [...settings.keys()]));
	return [...keys].flatMap(key => {
		const own = sheet.settings.get(key);
		const known = peers.filter(({ isPartial, settings }) => !isPartial || settings.has(key));
		const readRaw = ({ settings }: Sheet): string | undefined => settings.get(key)?.value;
		// A virtual address is an alias of only one node.
		if ((!own && sheet.isPartial) || known.every(peer => readRaw(peer) === own?.value)) {
			return [];
		}
		const readNeutral = (each: Sheet): string | undefined => {
			const value = readRaw(each);
			return value === undefined ? undefined : neutralize(value, each);
		};
		const byValue = Map.groupBy(known, readNeutral);
		const agreeing = [...byValue.values(), ...Map.groupBy(known, readRaw).values()].find(
			({ length }) => length * 2 > known.length,
		);
		if (!agreeing || byValue.has(readNeutral(sheet)) || agreeing.every(peer => readRaw(peer) === own?.value)) {
			return [];
		}
		const [first = sheet] = agreeing;
		const usual = first.settings.get(key);
		const isOfNode = agreeing.some(peer => readRaw(peer) !== usual?.value);
		const expected = usual && isOfNode ? { ...usual, value: neutralize(usual.value, first) } : usual;
		const isUnknown = own && usual && (isMasked(own.value) || isMasked(usual.value));
		return isUnknown ? [] : [{ sheet, key, own, expected, peers: agreeing }];
	});
}

export function compareWithBaseline(sheet: Sheet, { values, isComplete, isDefault }: Baseline): Difference[] {
	// Saved output need not show the addresses of a machine.
	const lacksAddress = !sheet.aliases.some(alias => /^[\d.]+$|:/.test(alias));
	return [...new Set([...sheet.settings.keys(), ...values.keys()])].flatMap((key): Difference[] => {
		const [own, value] = [sheet.settings.get(key), values.get(key)];
		if (value === undefined) {
			return own && !values.has(key) && isComplete(key, own.value)
				? [{ sheet, key, own, expected: undefined, peers: [], isDefault }]
				: [];
		}
		const isSame =
			own &&
			(isMasked(own.value) ||
				(lacksAddress && value.includes(ownAlias)) ||
				[own.value, neutralize(own.value, sheet)].includes(neutralize(value, sheet)));
		return isSame ? [] : [{ sheet, key, own, expected: { value }, peers: [] }];
	});
}
