import { controlPlaneOf } from '../kubernetes/analysis/control-plane.ts';
import { formats, type Format } from '../report/index.ts';
import type { TextOptions } from '../report/text.ts';
import type { Run } from './diagnosis.ts';

/** Formats a run; `quorum` is the version of this program. */
export function render(
	{ report, collected, earlier, checks = [] }: Pick<Run, 'report' | 'collected' | 'earlier' | 'checks'>,
	format: Format,
	quorum: string,
	options: TextOptions = {},
): string {
	return formats[format](
		{
			report,
			facts: collected.facts,
			controlPlane: controlPlaneOf(collected.facts),
			checks,
			...(earlier && { earlier }),
			...options,
		},
		quorum,
	);
}
