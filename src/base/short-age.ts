/** Formats an age like `kubectl`: `45s`, `12m`, `5h`, `3d`. */
export function shortAge(ms: number): string {
	const seconds = Math.max(0, Math.floor(ms / 1000));
	const [value, unit] =
		seconds < 120
			? [seconds, 's']
			: seconds < 7200
				? [seconds / 60, 'm']
				: seconds < 172_800
					? [seconds / 3600, 'h']
					: [seconds / 86_400, 'd'];
	return `${Math.floor(value)}${unit}`;
}

/** As `shortAge`, but without seconds, for a row that should not change all the time. */
export function ageInMinutes(ms: number): string {
	return ms < 60_000 ? '<1m' : ms < 120_000 ? '1m' : shortAge(ms);
}
