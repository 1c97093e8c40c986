import { t } from '../../base/localize.ts';
import type { LogReason } from '../../logs/explain.ts';
import { nameFault } from '../../logs/fault-names.ts';
import { quoteLine } from '../../logs/quote-line.ts';
import type { ErrorFiles } from '../../logs/rules/file-remedy.ts';
import type { ManualStep, Step } from '../../model/action.ts';
import type { Installation } from '../../procedures/installation.ts';

/** Where the program of a log runs: on a host, in a pod, or somewhere that only its log shows. */
export interface ReasonPlace<S extends Step> {
	readonly installation: Installation;
	/** Set for a host that was read, which need not be diagnosed again. */
	readonly files?: ErrorFiles;
	/** The pod, if the log is that of one. */
	readonly pod?: string;
	/** Makes the advice of the rule the steps of this place, with the one that starts the program. */
	cure(advice: readonly ManualStep[]): readonly S[];
	/** For a member that needs new data. Undefined if it cannot be replaced now. */
	replace?(advice: readonly ManualStep[]): readonly S[] | undefined;
}

export interface ProposedReason<S extends Step> {
	readonly name: ReturnType<typeof nameFault>;
	readonly because: string;
	readonly evidence: string[];
	readonly steps: readonly S[];
}

/** What every cause says about a reason in a log. */
export function proposeReason<S extends Step>(reason: LogReason, place: ReasonPlace<S>): ProposedReason<S> {
	const { installation, files, pod } = place;
	const advice = files ? (reason.stepsOnHost ?? reason.steps)(installation, files) : reason.steps(installation);
	const line = quoteLine(reason.line);
	return {
		name: nameFault(reason),
		because: reason.because,
		evidence: [pod === undefined ? line : t('Log of {0}: {1}', pod, line)],
		steps: (reason.needsReplacement ? place.replace?.(advice) : undefined) ?? place.cure(advice),
	};
}
