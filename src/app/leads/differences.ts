import { isQuoted } from '../../host/changes/propose/error-signs.ts';
import type { Facts } from '../../model/facts.ts';
import type { ChangeGroup } from '../recent-changes.ts';
import { isMasked } from '../../base/masks.ts';
import { compareWithBaseline, compareWithPeers, neutralize, type Difference } from './compare-sheets.ts';
import type { LeadSource, Sheet } from './lead-source.ts';
import type { Trouble } from './trouble.ts';

/** What makes one difference more likely than another. */
export interface Signs {
	readonly errors: readonly string[];
	readonly changes: readonly ChangeGroup[];
}

/** More nodes that fail alike add nothing. Quorum default. */
const maxSuspects = 5;

/**
 * How the broken nodes differ from the others, or else from what their installer generates. Each entry has the same difference
 * on one or more nodes. The most likely one is first.
 */
export function findDifferences(
	facts: Partial<Facts>,
	trouble: Trouble,
	sources: readonly LeadSource[],
	signs: Signs,
): Difference[][] {
	const { lowest, suspects } = trouble;
	if (suspects.length === 0 && lowest[0]?.layer === 'workloads') {
		return [];
	}
	const hasSign = (each: Difference): boolean => isNamed(each, signs) || isChanged(each, signs.changes);
	const isLowest = ({ component }: Sheet): boolean => lowest.some(part => part.component === component);
	const fromBaseline = (sheet: Sheet, isAlone: boolean): Difference[] => {
		const [baseline] = sources.flatMap(source => source.readBaseline?.(facts, sheet) ?? []);
		const all = baseline ? compareWithBaseline(sheet, baseline) : [];
		return isAlone && isLowest(sheet) && !baseline?.isLoose ? all : all.filter(hasSign);
	};
	const differences = readAlike(facts, suspects, sources).flatMap(alike => {
		const healthy = suspects.length === 0 ? [] : alike.filter(({ node }) => !suspects.includes(node));
		const examined = alike.filter(each => !healthy.includes(each)).slice(0, maxSuspects);
		return examined.flatMap(sheet => {
			const others = alike.filter(each => each !== sheet);
			// Among nodes that all fail, it takes two others to show which one is odd.
			const found = compareWithPeers(sheet, healthy.length > 0 || others.length < 2 ? healthy : others);
			// A standby can have the same mistake, and look healthy.
			const isOpen = healthy.length === 0 || (found.length === 0 && isLowest(sheet));
			const more = isOpen ? fromBaseline(sheet, healthy.length === 0) : [];
			return [...found, ...more.filter(({ key }) => found.every(each => each.key !== key))];
		});
	});
	const score = (each: Difference): number =>
		6 * Number(isNamed(each, signs)) +
		2 * Number(isChanged(each, signs.changes)) +
		Number(isChanged(each, signs.changes.slice(0, 1))) +
		2 * Number(isLowest(each.sheet)) +
		Number(each.peers.length > 0);
	const scored = differences.map(each => ({ each, score: score(each) })).sort((a, b) => b.score - a.score);
	const identify = ({ sheet, key, own, peers }: Difference): string =>
		JSON.stringify([sheet.component, key, own && neutralize(own.value, sheet), peers.length > 0]);
	return [
		...Map.groupBy(
			scored.map(({ each }) => each),
			identify,
		).values(),
	];
}

/** The sheets that can be compared with each other. Of two for the same node, that of the first source counts. */
function readAlike(facts: Partial<Facts>, suspects: readonly string[], sources: readonly LeadSource[]): Sheet[][] {
	const sheets = sources.flatMap(source => source.readSheets(facts, suspects.slice(0, maxSuspects)));
	return [...Map.groupBy(sheets, ({ component, kind }) => `${component} ${kind}`).values()].map(alike =>
		alike.filter((sheet, index) => alike.findIndex(({ node }) => node === sheet.node) === index),
	);
}

function isNamed(difference: Difference, { errors }: Signs): boolean {
	const { own, expected } = difference;
	const lacksQuoted = own !== undefined && isValueQuoted({ ...difference, own: expected, expected: own }, errors);
	return lacksQuoted || isKeyQuoted(difference, errors) || isValueQuoted(difference, errors);
}

/** Whether an error has a part of the value that the usual one lacks. */
export function isValueQuoted({ sheet, own, expected }: Difference, errors: readonly string[]): boolean {
	const split = (value = ''): string[] => neutralize(value, sheet).split(/[\s,=]|\w{1,10}:\/\/|<node>/);
	const [here = [], usual = []] = [own, expected].map(each =>
		each?.isDigest || isMasked(each?.value) ? [] : split(each?.value),
	);
	return here.some(word => !usual.includes(word) && isQuoted(word, errors));
}

/** A switch is named by what it turns on. */
export function isKeyQuoted({ key }: Difference, errors: readonly string[]): boolean {
	const name = key.startsWith('/') ? key.split(' ')[0] : key.split(/[^\w-]/).at(-1);
	return isQuoted(name?.replace(/^--(?:(?:allow|enable)-(?=.{10}))?/, '') ?? '', errors);
}

export function isChanged({ sheet, own }: Difference, changes: Signs['changes']): boolean {
	const path = (own ?? sheet.home)?.path ?? '';
	return changes.some(
		({ kind, names, nodes }) => kind === 'file' && names.includes(path) && nodes.includes(sheet.node),
	);
}
