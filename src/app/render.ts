import { checksFor } from './checks-for.ts';
import { controlPlaneOf } from '../kubernetes/analysis/control-plane.ts';
import { formats, type Format } from '../report/index.ts';
import type { TextOptions } from '../report/text.ts';
import type { Run } from './diagnose.ts';

/** Formats a run; `quorum` is the version of this program. */
export function render(
	{ report, collected, earlier }: Pick<Run, 'report' | 'collected' | 'earlier'>,
	format: Format,
	quorum: string,
	options: TextOptions = {},
): string {
	return formats[format](
		{
			report,
			facts: collected.facts,
			controlPlane: controlPlaneOf(collected.facts),
			checks: checksFor(collected),
			...(earlier && { earlier }),
			...options,
		},
		quorum,
	);
}
