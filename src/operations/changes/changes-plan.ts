import type { Run } from '../../app/diagnosis.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import { explain, type ExplainedCause } from '../../engine/explain.ts';
import { kindAndName } from '../../kubernetes/analysis/managers/manager-words.ts';
import type { Change } from '../../model/changes/change.ts';
import { isOfChange } from '../../model/changes/find-changes.ts';
import type { Plan } from '../plan.ts';
import { clusterOfRun } from './cluster-of-run.ts';
import { changeKey, faultOf, readBaseline } from './compare-runs.ts';
import { nameCause } from './judge-trial.ts';
import type { ChangeContext, ChangeRequest, PreparedChanges } from './request.ts';
import { routeOf } from './route.ts';
import { stepsOfTrials } from './trial-steps.ts';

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

export interface ChangesToPlan {
	readonly changes: Requested;
	readonly cause: ExplainedCause | undefined;
	readonly prepared: readonly PreparedChanges[];
	readonly createdAt: number;
}

export function planOfChanges(
	{ changes, cause, prepared, createdAt }: ChangesToPlan,
	{ planId, target, run }: ChangeContext,
): Plan {
	const hosts = new Map(prepared.flatMap(each => each.hosts).map(host => [host.name, host]));
	const diffs = prepared.flatMap(each => each.diffs);
	const known = withoutTexts(changes);
	return {
		id: planId,
		title: titleOf(changes),
		cluster: clusterOfRun(run, target),
		...(hosts.size > 0 && { hosts: [...hosts.values()] }),
		createdAt,
		notes: [...new Set([...(cause ? describeFix(cause, known) : []), ...prepared.flatMap(each => each.notes)])],
		...(diffs.length > 0 && { diffs }),
		diagnosis: { route: routeOf(target), baseline: readBaseline(run), ...(cause && { fault: faultOf(cause, known) }) },
		steps: stepsOfTrials(prepared.flatMap(each => each.trials)),
		losses: [],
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
