import { once } from '../../base/memoize.ts';
import type { KnownLine } from '../tally/line-reader.ts';
import { logRules } from './index.ts';
import { createPatternFilter } from './pattern-filter.ts';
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
	/** The patterns of the rules of which it is a variant. */
	readonly within: readonly RegExp[];
}

/** Gives the entries that can match a text. */
type Selection<Rule> = (text: string) => readonly Entry<Rule>[];

function entriesOf(rule: LogRule, within: readonly RegExp[] = []): Entry[] {
	const { pattern: own, components, variants = [] } = rule;
	const pattern = typeof own === 'string' ? new RegExp(own.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&'), 'i') : own;
	return [
		...variants.flatMap(variant => entriesOf({ pattern: own, components, ...variant }, [...within, pattern])),
		{ rule, pattern, within },
	];
}

const entries = logRules.flatMap(rule => entriesOf(rule));

/** With the variants. */
export const allRules: readonly LogRule[] = entries.map(({ rule }) => rule);

const byName = Map.groupBy(allRules.filter(isCounting), nameOfRule);

/** Prepared on first use, because most runs need only one of them. */
function select<Rule extends LogRule>(test: (rule: LogRule) => rule is Rule): Selection<Rule> {
	const filter = once(() => createPatternFilter(entries.filter((entry): entry is Entry<Rule> => test(entry.rule))));
	return text => filter()(text);
}

/** A text is counted by `byName`. */
function countsByPattern(rule: LogRule): rule is CountingRule {
	return isCounting(rule) && typeof rule.pattern !== 'string';
}

const explaining = select(isExplaining);
const counting = select(countsByPattern);
const countingErrors = select((rule): rule is CountingRule => countsByPattern(rule) && Boolean(rule.inError));

/** Counting reads this many characters. */
const longestMessage = 2000;

/** The rules whose pattern is in the text, in the order of the table. */
function* lookUp<Rule>(text: string, among: Selection<Rule>): Generator<Found<Rule>> {
	for (const { rule, pattern, within } of among(text)) {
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

function countedIn(text: string, among: Selection<CountingRule>): CountingRule | undefined {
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
