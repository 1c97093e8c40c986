import { formatDuration } from '../../base/duration.ts';
import { languageTag, t } from '../../base/localize.ts';
import type { Moment, Period } from '../../model/course.ts';

/** `08:57` in local time, with the day if it is not that of `now`. */
export function formatClock(at: number, now: number, withSeconds = false): string {
	const isToday = new Date(at).toDateString() === new Date(now).toDateString();
	return new Date(at).toLocaleString(languageTag(), {
		...(!isToday && { month: 'short', day: 'numeric' }),
		hour: '2-digit',
		minute: '2-digit',
		...(withSeconds && { second: '2-digit' }),
		hourCycle: 'h23',
	});
}

/** In whole seconds, minutes or hours, and never more than was seen. */
export function formatLength({ start, end }: Period): string {
	const ms = Math.max(1000, end.at - start.at);
	const unit = ms < 60_000 ? 1000 : ms < 7_200_000 ? 60_000 : ms < 172_800_000 ? 3_600_000 : 86_400_000;
	return formatDuration(Math.floor(ms / unit) * unit);
}

export function describeStart({ at, after }: Moment, now: number): string {
	return after === undefined ? t('since {0}', formatClock(at, now)) : t('first seen {0}', formatClock(at, now));
}

export function describeRecovery(period: Period, now: number): string {
	const [time, length] = [formatClock(period.end.at, now), formatLength(period)];
	if (period.end.after !== undefined) {
		return t('Recovered between {0} and {1}', ...formatRange(period.end, now));
	}
	return period.start.after === undefined
		? t('Recovered at {0} after {1}', time, length)
		: t('Recovered at {0} after at least {1}', time, length);
}

export function describeResolution({ end }: Period, now: number): string {
	return end.after === undefined
		? t('resolved at {0}', formatClock(end.at, now))
		: t('resolved between {0} and {1}', ...formatRange(end, now));
}

/** With seconds if the two times would look the same. */
export function formatRange({ at, after = at }: Moment, now: number): [string, string] {
	const isClose = formatClock(after, now) === formatClock(at, now);
	return [formatClock(after, now, isClose), formatClock(at, now, isClose)];
}
