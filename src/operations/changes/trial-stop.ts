import { forFrontEnd } from '../../base/front-end.ts';
import { t } from '../../base/localize.ts';
import type { Step } from '../plan.ts';

/** A plan of changes has stopped. It cannot be resumed. */
export interface TrialStop {
	readonly outcome: 'put-back';
	/** The step that failed or was not started. */
	readonly stopped: Step;
	/** The error, such as the new cause with its log line. */
	readonly reported: string;
	readonly isCancelled: boolean;
	/** How many steps were taken back. */
	readonly restored: number;
	/** The ways back that failed, each with its error. */
	readonly failures: readonly { readonly step: Step; readonly reported: string }[];
	/** Whether changes stay that have passed their diagnosis. */
	readonly hasKept: boolean;
	/** The steps that stay because they have no way back. */
	readonly oneWay: readonly Step[];
	/** The diagnosis had no result, and no user could decide. The change is neither confirmed nor put back. */
	readonly isUndecided?: boolean;
}

/** What state the plan has left. The first sentence is the result; the error itself is not among them. */
export function describeTrialStop({ stopped, restored, failures, hasKept, oneWay, isUndecided }: TrialStop): string[] {
	if (isUndecided) {
		return [
			t('The change is in place, but it is not confirmed.'),
			forFrontEnd({
				commandLine: t(
					'A host that gets no confirmation puts the old state back by itself. To check and confirm the change, run `quorum fix` for these hosts.',
				),
				editor: t(
					'A host that gets no confirmation puts the old state back by itself. Diagnose again in a few minutes.',
				),
			}),
		];
	}
	if (stopped.isKeep) {
		return [
			t('The change works, but it could not be confirmed.'),
			t('A host that gets no confirmation puts the old state back by itself. Diagnose again in a few minutes.'),
		];
	}
	const kept = [
		...oneWay.map(({ title }) => t('"{0}" has no way back, and stays.', title)),
		...(hasKept ? [t('The earlier changes of this plan passed their diagnosis, and stay.')] : []),
	];
	if (failures.length === 0 && restored > 0) {
		return [t('The old state was put back.'), ...kept];
	}
	if (failures.length === 0) {
		return kept.length > 0 ? kept : [t('No changes were made.')];
	}
	return [
		t('The old state could not be put back completely.'),
		...failures.map(({ step, reported }) => t('"{0}" failed: {1}', step.title, reported)),
		...kept,
	];
}

/** Whether anything of the plan is still in place. */
export function hasLeftChanges({ hasKept, failures, oneWay }: TrialStop): boolean {
	return hasKept || failures.length + oneWay.length > 0;
}
