import type { Run } from '../../app/diagnosis.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import { explain, type ExplainedCause } from '../../engine/explain.ts';
import { listFailures } from '../../engine/failures.ts';
import { kindAndName } from '../../kubernetes/analysis/managers/manager-words.ts';
import type { Change } from '../../model/changes/change.ts';
import { isOfChange } from '../../model/changes/find-changes.ts';
import type { Guess } from '../../model/states/suspect-change.ts';
import type { Plan } from '../plan.ts';
import { clusterOfRun } from './cluster-of-run.ts';
import { changeKey, faultOf, listErrors, readBaseline } from './compare-runs.ts';
import type { Fault } from './diagnosis-shape.ts';
import { joinRisks } from './effects/edit-effects.ts';
import { nameCause } from './judge-trial.ts';
import type { ChangeContext, ChangeRequest, PreparedChanges } from './request.ts';
import { routeOf } from './route.ts';
import { isOneWay, stepsOfTrials } from './trial-steps.ts';

type Requested = ChangeRequest['changes'];

/** The cause that asks for all the changes in this diagnosis. The request can be from an old one. Undefined for an edit by the user. */
export function findRequestedCause(
	{ changes, cause }: ChangeRequest,
	run: Pick<Run, 'report'>,
): ExplainedCause | undefined {
	if (!cause) {
		return undefined;
	}
	const wanted = withoutTexts(changes).map(changeKey);
	const found = explain(run.report).causes.find(({ steps }) => {
		const proposed = steps.flatMap(step => step.changes ?? []).map(changeKey);
		return wanted.every(key => proposed.includes(key));
	});
	if (!found) {
		throw new ExpectedError(t('A new diagnosis no longer asks for this change. No changes were made. Diagnose again.'));
	}
	return found;
}

/** What a guess is to cure, as this diagnosis shows it. */
function findGuessedFault({ signs, putBack }: Guess, run: Pick<Run, 'report'>): Fault {
	const failures = listFailures(explain(run.report)).filter(each => each.signs.some(sign => signs.includes(sign)));
	const [because] = failures[0]?.texts ?? [];
	if (because === undefined) {
		throw new ExpectedError(t('A new diagnosis no longer shows the fault. No changes were made. Diagnose again.'));
	}
	const changes = putBack.changes.map(changeKey);
	// The same cause can have older faults, which the guess is not to cure.
	const own = failures[0]?.signs.filter(sign => signs.includes(sign)) ?? [];
	return { cause: '', because: because.replace(/[.。]$/, ''), changes, signs: own };
}

function describeGuess({ entry }: Guess, hasWayBack: boolean): string[] {
	return [
		t('{0}.', entry.text),
		t('This is a guess. That change is not proven to be the cause.'),
		...(hasWayBack ? [t('If putting it back does not cure the fault, the plan restores the present state.')] : []),
	];
}

export interface ChangesToPlan {
	readonly changes: Requested;
	readonly guess?: Guess | undefined;
	readonly cause: ExplainedCause | undefined;
	readonly prepared: readonly PreparedChanges[];
	readonly createdAt: number;
}

export function planOfChanges(
	{ changes, cause, guess, prepared, createdAt }: ChangesToPlan,
	context: ChangeContext,
): Plan {
	const known = withoutTexts(changes);
	const fault = cause
		? { ...faultOf(cause, known), errors: listErrors(context.run, known) }
		: guess && findGuessedFault(guess, context.run);
	const hasWayBack = !prepared.some(({ trials }) => trials.some(({ steps }) => steps.some(isOneWay)));
	const reasons = cause ? describeFix(cause, known) : guess ? describeGuess(guess, hasWayBack) : [];
	const title = guess ? t('Put back {0}', nameSubjects(known)) : titleOf(changes);
	const warnings = guess?.putBack.warning === undefined ? [] : [guess.putBack.warning];
	return planOfTrials({ title, reasons, warnings, fault, prepared, createdAt }, context);
}

export interface TrialsToPlan extends Pick<ChangesToPlan, 'prepared' | 'createdAt'> {
	readonly title: string;
	/** The first notes. */
	readonly reasons: readonly string[];
	/** They come before those of `prepared`. */
	readonly warnings?: readonly string[];
	readonly fault?: Fault | undefined;
}

export function planOfTrials(
	{ title, reasons, warnings: own = [], fault, prepared, createdAt }: TrialsToPlan,
	{ planId, target, run }: ChangeContext,
): Plan {
	const hosts = new Map(prepared.flatMap(each => each.hosts).map(host => [host.name, host]));
	const diffs = prepared.flatMap(each => each.diffs);
	const warnings = [...new Set([...own, ...prepared.flatMap(each => each.warnings ?? [])])];
	return {
		id: planId,
		title,
		cluster: clusterOfRun(run, target),
		...(hosts.size > 0 && { hosts: [...hosts.values()] }),
		createdAt,
		notes: [...new Set([...reasons, ...prepared.flatMap(each => each.notes)])],
		...(warnings.length > 0 && { warnings }),
		...(diffs.length > 0 && { diffs, ofUndo: joinRisks(prepared.flatMap(each => each.ofUndo ?? [])) }),
		diagnosis: { route: routeOf(target), baseline: readBaseline(run), ...(fault && { fault }) },
		steps: stepsOfTrials(
			prepared.flatMap(each => each.trials),
			fault !== undefined,
		),
		losses: [...new Set(prepared.flatMap(each => each.losses ?? []))],
	};
}

function withoutTexts(changes: Requested): Change[] {
	return changes.filter(change => change.kind !== 'write-file');
}

/** The words of the steps that the plan takes over. */
function describeFix(cause: ExplainedCause, changes: readonly Change[]): string[] {
	const keys = changes.map(changeKey);
	const steps = cause.steps.filter(step => step.changes?.some(change => keys.includes(changeKey(change))));
	const warnings = cause.steps.filter(isOfChange).flatMap(({ warning }) => warning ?? []);
	return [nameCause(cause), ...steps.map(({ text }) => text), ...warnings.map(warning => t('Warning: {0}', warning))];
}

function nameSubject(change: Change): string[] {
	if ('object' in change) {
		return [kindAndName(change.object)];
	}
	if (change.kind === 'set-route') {
		return [t('routes')];
	}
	return 'path' in change ? [change.path] : 'name' in change ? [change.name] : [];
}

function nameSubjects(changes: readonly Change[]): string {
	const list = (names: readonly string[]): string => namesOf([...new Set(names)]);
	const hosts = changes.flatMap(change => ('host' in change ? change.host : []));
	const names = changes.flatMap(nameSubject);
	return hosts.length === 0 ? list(names) : t('{0} on {1}', list(names), list(hosts));
}

function titleOf(changes: Requested): string {
	const list = (names: readonly string[]): string => namesOf([...new Set(names)]);
	const onHosts = changes.filter(change => 'host' in change);
	if (onHosts.length === 0) {
		const objects = list(changes.flatMap(change => ('object' in change ? kindAndName(change.object) : [])));
		return changes.every(({ kind }) => kind === 'roll-back') ? t('Roll back {0}', objects) : t('Repair {0}', objects);
	}
	const hosts = list(onHosts.map(({ host }) => host));
	const edits = onHosts.filter(change => change.kind === 'edit-file' || change.kind === 'write-file');
	if (edits.length === onHosts.length) {
		return t('Edit {0} on {1}', list(edits.map(({ path }) => path.slice(path.lastIndexOf('/') + 1))), hosts);
	}
	const components = onHosts.flatMap(change => ('components' in change ? change.components : []));
	return components.length > 0 ? t('Repair {0} on {1}', list(components), hosts) : t('Repair {0}', hosts);
}
