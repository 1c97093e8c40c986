import type { Run } from '../../app/diagnosis.ts';
import { t } from '../../base/localize.ts';
import type { ExplainedCause } from '../../engine/explain.ts';
import { mayBeOnPurpose } from '../../host/changes/machine-work.ts';
import { isOptionalForKubeadm } from '../../kubernetes/analysis/roles/kubeadm-roles.ts';
import { findFix, type Fix } from '../../model/changes/find-fix.ts';
import { listGuesses, type Guess } from '../../model/states/suspect-change.ts';
import { isIrreversible } from '../irreversible.ts';
import type { Plan } from '../plan.ts';
import { changeKey } from './compare-runs.ts';
import { nameCause } from './judge-trial.ts';

/** What cures a cause, or else what puts back a change that is suspected. */
export type OfferedFix = {
	readonly fix: Fix;
	/** One for each change or plan. A run tries each only once. */
	readonly keys: readonly string[];
} & ({ readonly cause: ExplainedCause; readonly guess?: never } | { readonly guess: Guess; readonly cause?: never });

/** Without a person, a run stops after this many plans. */
export const maxUnattended = 5;

/** The fixes in the order of their causes. A cause that follows from another one must wait for that. */
export function listFixes(causes: readonly ExplainedCause[]): OfferedFix[] {
	return causes.flatMap(cause => {
		const isEffect = causes.some(other => other !== cause && cause.after?.includes(other.cause));
		const fix = isEffect ? undefined : findFix(cause.steps);
		return fix ? { cause, fix, keys: keysOf(fix) } : [];
	});
}

export function listPutBacks(run: Pick<Run, 'changes'>): OfferedFix[] {
	return listGuesses(run).map(guess => {
		const fix = { kind: 'changes', changes: guess.putBack.changes } as const;
		return { guess, fix, keys: keysOf(fix) };
	});
}

/** Why Quorum offers it, as a sentence. */
export function describeOffer({ cause, guess }: OfferedFix): string {
	return cause ? nameCause(cause) : t('As a guess, put back this change: {0}.', guess.entry.text);
}

function keysOf(fix: Fix): string[] {
	if (fix.kind === 'changes') {
		return fix.changes.map(changeKey);
	}
	return fix.kind === 'repair' ? [`${fix.repair} ${fix.memberId ?? ''}`] : [fix.words.join(' ')];
}

/** Why an approval in advance does not cover this plan. Undefined if it does. */
export function whyOwnApproval({ cause, fix }: OfferedFix, { steps, warnings = [], losses }: Plan): string | undefined {
	if (!cause) {
		return t('It is only a guess.');
	}
	if (warnings.length > 0) {
		return warnings.join(' ');
	}
	const isFinal = steps.some(
		step => isIrreversible(step) || (step.action.kind === 'etcd' && /^(member-|compact)/.test(step.action.call.name)),
	);
	if (losses.length > 0 || isFinal) {
		return t('The plan discards data or cannot be undone.');
	}
	const followsManualStep = fix.kind === 'repair' && cause.steps[0] !== fix.step;
	if (followsManualStep || steps.some(({ action }) => action.kind === 'manual')) {
		return t('It has a manual step.');
	}
	if (cause.certainty !== 'proved') {
		return t('The cause is not proved.');
	}
	const changes = fix.kind === 'changes' ? fix.changes : [];
	const isDeliberate = changes.some(change =>
		'host' in change ? change.kind !== 'edit-file' && mayBeOnPurpose(change) : isOptionalForKubeadm(change.object),
	);
	return isDeliberate ? t('Someone may have set up the present state on purpose.') : undefined;
}
