import { t } from './localize.ts';

const [minuteMs, hourMs, dayMs] = [60_000, 3_600_000, 86_400_000];

/**
 * A time span in the user's language: `45 sec`, `5 min`, `3 hr`, `2 days`. Rounded down, so that no deadline seems later.
 * `Intl` has the same words, but its first use takes a tenth of a short diagnosis.
 */
export function formatRoughly(ms: number): string {
	if (ms >= 2 * dayMs) {
		return t('{0} days', Math.floor(ms / dayMs));
	}
	if (ms >= 2 * hourMs) {
		return t('{0} hr', Math.floor(ms / hourMs));
	}
	return ms >= minuteMs ? t('{0} min', Math.floor(ms / minuteMs)) : t('{0} sec', Math.max(1, Math.floor(ms / 1000)));
}

/** Without seconds, for a row that should not change all the time. */
export function formatAgo(ms: number): string {
	return ms < minuteMs ? t('just now') : t('{0} ago', formatRoughly(ms));
}
