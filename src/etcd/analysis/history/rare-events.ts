import type { MetricsWindow, Sample } from '../../../model/facts.ts';
import type { Severity } from '../../../model/finding.ts';
import type { Answered } from '../../../model/reply.ts';
import { watchOf } from '../counters.ts';
import { countAbove, histogramsOf } from '../histogram.ts';

/** A count since the start of a process says nothing about the present, unless one of the slow events was in the window. */
export function rateSlowEvents(reply: Answered<MetricsWindow>, family: string, limit: number): Severity {
	const countSlow = (samples: readonly Sample[]): number => {
		const [histogram] = histogramsOf(samples, family);
		return histogram ? countAbove(histogram, limit) : 0;
	};
	const watch = watchOf(reply);
	return watch && countSlow(watch.second) > countSlow(watch.first) ? 'warning' : 'info';
}
