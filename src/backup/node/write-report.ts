import { formatBytes } from '../../base/bytes.ts';
import { t } from '../../base/localize.ts';
import { textTable } from '../../base/text-table.ts';
import { finish } from '../../base/node/yielding.ts';
import { utcTime } from '../../base/utc-time.ts';
import { writeGroups, writeTally, type WriteGroup, type Writes } from '../write-tally.ts';
import type { OpenBackup } from './open-backup.ts';

/** Rows per group: those with the most writes, and those with the most bytes. */
const maxRows = 5;

/** Who wrote most in the time that the backup covers, as lines of text. */
export async function writeReport({ history, root, times }: OpenBackup, signal: AbortSignal): Promise<string[]> {
	const { total, groups } = await finish(writeTally(history, root), signal);
	const [peak = 0, atPeak = 0] = top(total.minutes, count => count, 1)[0] ?? [];
	const [from = '', to = ''] = [history.oldest, history.newest].map(each => utcTime(times.timeOf(each)));
	return [
		t('{0} writes, {1}, from {2} to {3}', total.count, formatBytes(total.bytes), from, to),
		t('Failed writes, because the object had changed: {0}', total.failed),
		...(peak > 0 ? [t('Busiest minute: {0}, {1} writes', utcTime(peak * 60_000), atPeak)] : []),
		...writeGroups.flatMap(group => ['', ...tableOf(titleOf(group), groups[group], peak)]),
	];
}

function tableOf(title: string, tallies: ReadonlyMap<string, Writes>, peak: number): string[] {
	const known = new Map([...tallies].map(([name, writes]) => [name || t('(unknown)'), writes]));
	const most = new Map([...top(known, ({ count }) => count, maxRows), ...top(known, ({ bytes }) => bytes, maxRows)]);
	const rows = top(most, ({ count }) => count, Infinity).map(([name, { count, bytes, failed, minutes }]) => [
		...[String(count), String(minutes.get(peak) ?? 0), String(failed), formatBytes(bytes), name],
	]);
	return textTable([[t('writes'), t('busiest minute'), t('failed'), t('size'), title], ...rows], 4);
}

function top<K, V>(map: ReadonlyMap<K, V>, sizeOf: (value: V) => number, count: number): (readonly [K, V])[] {
	return [...map].sort(([, a], [, b]) => sizeOf(b) - sizeOf(a)).slice(0, count);
}

function titleOf(group: WriteGroup): string {
	return {
		manager: t('field manager'),
		resource: t('resource'),
		prefix: t('prefix'),
		object: t('object'),
	}[group];
}
