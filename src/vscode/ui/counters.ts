/** Rows and markers in which only a counter has moved are drawn again after this time. */
export const counterPauseMs = 60_000;

/** Without the durations that differ at each poll: `12 s`, `1.35 min`, and kubectl's `2m3s`. */
export function withoutCounters(text: string): string {
	return text.replace(/\b\d{1,4}(?:(?:\.\d{1,4})? m?s|\.\d{1,4} min|(?:m\d\d?)?s)\b/g, '');
}
