import { formatDuration } from './duration.ts';

/** From where `formatDuration` uses minutes, hours and days. */
const units = [
	{ fromMs: 172_800_000, unitMs: 86_400_000 },
	{ fromMs: 7_200_000, unitMs: 3_600_000 },
	{ fromMs: 60_000, unitMs: 60_000 },
];

/** An age, in whole seconds, minutes, hours or days. */
export function formatRoughly(ms: number): string {
	const { unitMs = 1000 } = units.find(({ fromMs }) => ms >= fromMs) ?? {};
	return formatDuration(Math.max(1, Math.round(ms / unitMs)) * unitMs);
}
