import type { Check } from '../engine/check.ts';
import type { Report } from '../engine/diagnose.ts';
import type { ControlPlane } from '../model/control-plane.ts';
import type { Facts } from '../model/facts.ts';
import type { KeptRun } from './kept-run.ts';
import type { TextOptions } from './text.ts';

/** Input of all report formats. */
export interface ReportedRun extends TextOptions {
	readonly report: Report;
	/** For formats that show more than the verdicts. */
	readonly facts: Partial<Facts>;
	/** Earlier runs of the same cluster on this machine, oldest first. */
	readonly earlier?: readonly KeptRun[];
	readonly controlPlane?: ControlPlane | undefined;
	readonly checks: readonly Pick<Check, 'id' | 'title' | 'remedy' | 'needsRestart' | 'severity' | 'needs' | 'helps'>[];
}
