import { t } from '../../base/localize.ts';
import type { ClusterState } from '../../operations/cluster-state.ts';
import { needsHashes } from '../../operations/gate/gate.ts';
import { findSpareVoter, interruptsVoters } from '../../operations/maintenance/spare-voter.ts';
import type { Plan } from '../../operations/plan-shape.ts';
import { readClusterState } from '../../operations/run/cluster-state.ts';
import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import { withNodeHosts } from '../../operations/run/snapshots/find-node-hosts.ts';
import type { App } from '../app.ts';
import { secretsFor } from '../connection/ask-secrets.ts';
import { findOwnFiles } from '../files/manifests.ts';
import { readRunSettings } from '../settings.ts';
import type { Operation } from './cluster-operations.ts';
import { planPastGate } from './past-gate.ts';
import { PlanPart } from './plan-part.ts';
import type { PlanTarget } from './plan-target.ts';
import { accessBy } from './run-plan.ts';
import { readLogins, withHostSecrets } from './known-logins.ts';
import { walkPlan, type Walk } from './walk-plan.ts';

/** Creates and runs a plan for a connection or a context. Each stage, and each error, is shown on the cluster's page. */
export async function performOnPage(
	app: App,
	{ key, saved, entry }: PlanTarget,
	operation: Operation,
	startAgain: () => Promise<unknown>,
): Promise<PlanEnd | undefined> {
	const part = await PlanPart.open(app, key, operation.label);
	const retry = part.button(t('Try Again'), startAgain, { isMain: true });
	const showChecking = (sentence = t('Checking the cluster…')) =>
		part.show({ stage: 'preparing', sentences: [sentence] }, [{ label: t('Cancel'), press: () => part.close() }]);
	try {
		showChecking();
		const secrets = saved && (await secretsFor(app, saved));
		const access: Omit<Walk, 'plan'> | undefined = entry
			? await (await import('./context-access.ts')).accessThrough(app, part, entry)
			: saved && secrets && (await accessBy(app, saved, secrets));
		showChecking();
		const { timeoutMs } = readRunSettings();
		const runner = access?.runner;
		const options = { comparesData: needsHashes(operation.planKind), tell: showChecking };
		const found =
			runner && (await readClusterState(runner.connection, runner.secrets, timeoutMs, part.closed, options));
		const logins = found?.exec && operation.savesSnapshot ? await readLogins(app, key) : [];
		const state = found && (await withNodeHosts(found, logins, part.closed));
		const create = (each: ClusterState) => operation.plan(each, () => findOwnFiles(app, key));
		const wanted = state && part.isOpen ? await planPastGate(part, state, create) : undefined;
		const plan = state && wanted && (await offerPromotion(part, state, wanted));
		if (access && plan) {
			return await walkPlan(app, part, { ...withHostSecrets(access, logins), plan, retry });
		}
		part.close();
	} catch (error) {
		part.fail(error, retry);
	}
	return undefined;
}

/** The plan to run now: the wanted one, or the promotion that avoids its interruption. Undefined if the user cancels. */
async function offerPromotion(part: PlanPart, state: ClusterState, wanted: Plan): Promise<Plan | undefined> {
	const learner = interruptsVoters(wanted) && findSpareVoter(state);
	if (!learner) {
		return wanted;
	}
	const { promotePlan } = await import('../../operations/maintenance/members.ts');
	const sentences = [
		t(
			'With two voters, this plan interrupts reads and writes. To avoid that, promote the learner {0}, and then open this plan again.',
			learner.name,
		),
	];
	return part.ask({ stage: 'preparing', sentences }, [
		{ label: t('Promote {0} First…', learner.name), value: promotePlan(state, learner.id), isMain: true },
		{ label: t('Continue with Two Voters'), value: wanted },
		{ label: t('Cancel'), value: undefined },
	]);
}
