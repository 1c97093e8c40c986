import type { Run } from '../../../app/diagnosis.ts';
import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { inOneRun } from '../../../net/route/one-run.ts';
import { findRequestedCause, planOfChanges } from '../../changes/changes-plan.ts';
import type { ChangeRequest, ChangeTarget } from '../../changes/request.ts';
import { planId } from '../../maintenance/parts.ts';
import type { Plan } from '../../plan.ts';
import { diagnoseTarget } from './diagnose-target.ts';
import { prepareHostChanges } from './prepare-hosts.ts';
import { prepareObjectChanges } from './prepare-objects.ts';

/**
 * The plan that tries changes on a live cluster. Changes nothing, and throws `ExpectedError` if a change is outdated or not safe.
 * It starts from a new diagnosis, unless `diagnosed` is one by the same ways as those of `diagnoseTarget`.
 */
export async function planChanges(
	request: ChangeRequest,
	target: ChangeTarget,
	signal: AbortSignal,
	diagnosed?: Run,
): Promise<Plan> {
	if (!target.nodes && !target.through) {
		throw new ExpectedError(t('A change needs SSH access to the hosts, or a kubeconfig context.'));
	}
	return inOneRun(async () => planFrom(diagnosed ?? (await diagnoseTarget(target, signal)), request, target, signal));
}

async function planFrom(run: Run, request: ChangeRequest, target: ChangeTarget, signal: AbortSignal): Promise<Plan> {
	signal.throwIfAborted();
	const cause = findRequestedCause(request, run);
	const createdAt = Date.now();
	const context = { planId: planId(createdAt, cause || request.guess ? 'fix' : 'edit'), target, run, signal };
	const onHosts = request.changes.filter(change => 'host' in change);
	const ofObjects = request.changes.filter(change => 'object' in change);
	const prepared = [
		...(onHosts.length > 0 ? [await prepareHostChanges(onHosts, context)] : []),
		...(ofObjects.length > 0 ? [await prepareObjectChanges(ofObjects, context)] : []),
	];
	return planOfChanges({ ...request, cause, prepared, createdAt }, context);
}
