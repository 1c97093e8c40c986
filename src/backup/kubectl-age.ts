const [minute, hour, day, year] = [60, 3600, 86_400, 365 * 86_400];

/** Formats an age like kubectl, with at most two units: `90s`, `5m30s`, `3h`, `12d`, `2y30d`. */
export function kubectlAge(ms: number): string {
	const seconds = Math.trunc(ms / 1000);
	if (!Number.isFinite(seconds) || seconds < -1) {
		return '<invalid>';
	}
	const whole = Math.max(0, seconds);
	const units: readonly [limit: number, unit: number, name: string, rest: number, restName: string][] = [
		[2 * minute, 1, 's', 0, ''],
		[10 * minute, minute, 'm', 1, 's'],
		[3 * hour, minute, 'm', 0, ''],
		[8 * hour, hour, 'h', minute, 'm'],
		[2 * day, hour, 'h', 0, ''],
		[8 * day, day, 'd', hour, 'h'],
		[2 * year, day, 'd', 0, ''],
		[8 * year, year, 'y', day, 'd'],
		[Infinity, year, 'y', 0, ''],
	];
	const [, unit = 1, name = '', rest = 0, restName = ''] = units.find(([limit]) => whole < limit) ?? [];
	const left = rest === 0 ? 0 : Math.trunc((whole % unit) / rest);
	return `${Math.trunc(whole / unit)}${name}${left > 0 ? `${left}${restName}` : ''}`;
}
