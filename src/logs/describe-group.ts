import { formatDuration } from '../base/duration.ts';
import { t } from '../base/localize.ts';
import type { LogDigest, LogGroup } from '../model/log-facts.ts';
import { nameOfLog } from './log-name.ts';
import { overflow } from './tally/group-tally.ts';

/** The line with its count and period, then the longest duration and the most frequent values of its fields. */
export function describeGroup({ document }: LogDigest, group: LogGroup): string {
	const { line, count, lineNumber, longestMs, details } = group;
	const name = nameOfLog(document);
	if (line === overflow) {
		return t('{0} has too many types of errors to list. Not listed: {1}, first on line {2}.', name, count, lineNumber);
	}
	const filled = details.filter(({ value }) => value !== '');
	const values = [...Map.groupBy(filled, ({ field }) => field)].map(([field, each]) =>
		describeField(field, each, count),
	);
	const longest = longestMs === undefined ? [] : [t('The longest duration is {0}.', formatDuration(longestMs))];
	return [describeCount(name, group), ...longest, ...values].join(' ');
}

function describeField(field: string, values: LogGroup['details'], lines: number): string {
	const [first] = values;
	if (first && values.length > 1 && values.length < lines && values.every(({ count }) => count === 1)) {
		return t('The value of "{0}" varies, for example: {1}.', field, first.value);
	}
	const listed = values.map(({ value, count }) => (lines === 1 ? value : `${value} (${count})`));
	return t('Values of "{0}": {1}.', field, listed.join(', '));
}

function describeCount(name: string, { line, text = line, count, lineNumber, first, last }: LogGroup): string {
	const [from, to] = [first, last ?? first].map(time =>
		time === undefined ? undefined : new Date(time).toISOString(),
	);
	if (count === 1) {
		return from === undefined
			? t('{0}: “{1}” once, on line {2}.', name, text, lineNumber)
			: t('{0}: “{1}” once, on line {2}, at {3}.', name, text, lineNumber, from);
	}
	if (from === undefined || to === undefined) {
		return t('{0}: “{1}” {2} times, first on line {3}.', name, line, count, lineNumber);
	}
	return from === to
		? t('{0}: “{1}” {2} times, first on line {3}, at {4}.', name, line, count, lineNumber, from)
		: t('{0}: “{1}” {2} times, first on line {3}, from {4} to {5}.', name, line, count, lineNumber, from, to);
}
