import type { Run } from '../../app/diagnosis.ts';
import { explain, type ExplainedCause } from '../../engine/explain.ts';
import { readParts } from './parts.ts';

type Seen = Pick<Run, 'report' | 'collected'>;

/**
 * Whether a diagnosis after a fix may still show its restart, or the last errors of its fault. A cause that stood beside the fixed
 * one with a reason of its own does not end by waiting.
 */
export function isSettling(before: Seen, fixed: ExplainedCause | undefined, after: Seen): boolean {
	const standing = explain(before.report).causes.filter(
		({ because, certainty, after: roots }) =>
			fixed !== undefined && because !== fixed.because && certainty !== 'open' && !roots?.includes(fixed.cause),
	);
	const isStanding = ({ cause }: ExplainedCause): boolean => standing.some(each => each.cause === cause);
	return (
		!explain(after.report).causes.every(isStanding) || readParts(after).parts.some(({ state }) => state === 'starting')
	);
}
