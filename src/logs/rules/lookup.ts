import { listRequiredTexts } from '../../base/formats/required-text.ts';
import type { KnownLine } from '../tally/line-reader.ts';
import { logRules } from './index.ts';
import type { Counting, Explanation, LogRule } from './rule.ts';
import { findTopic } from './topics.ts';

export type CountingRule = LogRule & Counting;
export type ExplainingRule = LogRule & Explanation;

interface Found<Rule> {
	readonly rule: Rule;
	readonly found: RegExpExecArray;
}

interface Entry<Rule = LogRule> {
	readonly rule: Rule;
	readonly pattern: RegExp;
	/** A match contains all triples of one of these lists. */
	readonly required: readonly (readonly number[])[];
	/** The patterns of the rules of which it is a variant. */
	readonly within: readonly RegExp[];
}

/** Hashes of the runs of three characters. A text that lacks one of those of another text does not contain it. */
function listTriples(text: string): number[] {
	const triples: number[] = [];
	for (let at = 2; at < text.length; at++) {
		triples.push((text.charCodeAt(at - 2) * 961 + text.charCodeAt(at - 1) * 31 + text.charCodeAt(at)) % tripleCount);
	}
	return triples;
}

const tripleCount = 8192;

function entriesOf(rule: LogRule, within: readonly RegExp[] = []): Entry[] {
	const { pattern: own, components, variants = [] } = rule;
	const pattern = typeof own === 'string' ? new RegExp(own.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&'), 'i') : own;
	return [
		...variants.flatMap(variant => entriesOf({ pattern: own, components, ...variant }, [...within, pattern])),
		{ rule, pattern, required: listRequiredTexts(pattern).map(listTriples), within },
	];
}

const entries = logRules.flatMap(rule => entriesOf(rule));

/** With the variants. */
export const allRules: readonly LogRule[] = entries.map(({ rule }) => rule);

const byName = Map.groupBy(allRules.filter(isCounting), nameOfRule);

// Selected once, because a long log asks for many of its lines. A text is counted by `byName`.
const explaining = entries.filter((entry): entry is Entry<ExplainingRule> => isExplaining(entry.rule));
const counting = entries.filter(
	(entry): entry is Entry<CountingRule> => isCounting(entry.rule) && typeof entry.rule.pattern !== 'string',
);
const countingErrors = counting.filter(({ rule }) => rule.inError);

/** Counting reads this many characters. */
const longestMessage = 2000;

/** The rules whose pattern is in the text, in the order of the table. */
function* lookUp<Rule>(text: string, among: readonly Entry<Rule>[]): Generator<Found<Rule>> {
	const present = new Uint8Array(tripleCount);
	listTriples(text.toLowerCase()).forEach(triple => (present[triple] = 1));
	const isPresent = (triple: number): boolean => present[triple] === 1;
	const mayBeThere = (triples: readonly number[]): boolean => triples.every(isPresent);
	for (const { rule, pattern, within } of among.filter(({ required }) => required.some(mayBeThere))) {
		const found = pattern.exec(text);
		if (found && within.every(each => each.test(text))) {
			yield { rule, found };
		}
	}
}

/** The rules that can explain a message, whichever program wrote it. */
export function explanationsOf(text: string): Iterable<Found<ExplainingRule>> {
	return lookUp(text, explaining);
}

export function isCounting(rule: LogRule): rule is CountingRule {
	return rule.topic !== undefined;
}

export function isExplaining(rule: LogRule): rule is ExplainingRule {
	return rule.because !== undefined;
}

/** The rule that counts a line, by its message or by the error in it. */
export function recognizeLogLine(msg: string, loggedError?: string): CountingRule | undefined {
	const text = msg.slice(0, longestMessage);
	const exact = ruleNamed(text);
	const own = exact?.pattern === text ? exact : countedIn(text, counting);
	// In etcd 3.4, the error is a part of the message.
	const error = loggedError?.slice(0, longestMessage) ?? (own?.defersToError ? text : undefined);
	return error === undefined || (own && !own.defersToError) ? own : (countedIn(error, countingErrors) ?? own);
}

function countedIn(text: string, among: readonly Entry<CountingRule>[]): CountingRule | undefined {
	for (const { rule, found } of lookUp(text, among)) {
		if (!rule.isLeading || found.index === 0) {
			return rule;
		}
	}
	return undefined;
}

export function nameOfRule({ pattern, name }: CountingRule): string {
	return name ?? String(pattern);
}

export function ruleNamed(name: string): CountingRule | undefined {
	return byName.get(name)?.[0];
}

export function phaseOf({ phase, topic }: CountingRule): KnownLine['phase'] {
	return phase ?? (findTopic(topic)?.isTransient ? 'transient' : undefined);
}
