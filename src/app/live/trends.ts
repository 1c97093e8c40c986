import type { Trends } from '../../model/trends.ts';
import type { Sighting } from './sighting.ts';

/** The trends after the cluster was seen again. Returns `earlier` itself if no point is due. */
export function appendTrends(earlier: Trends | undefined, _seen: Sighting): Trends {
	return earlier ?? new Map();
}
