import { languageTag, t } from './localize.ts';

const second = { unit: 'second', fromMs: 0, unitMs: 1000 };
const units = [
	{ unit: 'day', fromMs: 172_800_000, unitMs: 86_400_000 },
	{ unit: 'hour', fromMs: 7_200_000, unitMs: 3_600_000 },
	{ unit: 'minute', fromMs: 60_000, unitMs: 60_000 },
];

const formats = new Map<string, Intl.NumberFormat>();

/** A time span in the user's language: `45 sec`, `5 min`, `3 hr`, `2 days`. Rounded down, so that no deadline seems later. */
export function formatRoughly(ms: number): string {
	const { unit, unitMs } = units.find(({ fromMs }) => ms >= fromMs) ?? second;
	const key = `${languageTag()} ${unit}`;
	const format = formats.get(key) ?? new Intl.NumberFormat(languageTag(), { style: 'unit', unit, useGrouping: false });
	formats.set(key, format);
	return format.format(Math.max(1, Math.floor(ms / unitMs)));
}

/** Without seconds, for a row that should not change all the time. */
export function formatAgo(ms: number): string {
	return ms < 60_000 ? t('just now') : t('{0} ago', formatRoughly(ms));
}
