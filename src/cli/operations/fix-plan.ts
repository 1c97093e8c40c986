import { listLogins, type NodeChoice } from '../../app/nodes/node-choice.ts';
import type { Run } from '../../app/diagnosis.ts';
import { openEtcdThroughNodes } from '../../app/nodes/etcd-through-nodes.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { stepText } from '../../engine/action-text.ts';
import { needsHosts, type NamedRepair } from '../../model/changes/find-fix.ts';
import { destinationOf } from '../../net/ssh/ssh-host.ts';
import { renewalPlan } from '../../operations/certificates/renewal-plan.ts';
import type { OfferedFix } from '../../operations/changes/choose-fix.ts';
import { hostSecretsOf } from '../../operations/changes/route.ts';
import { needsHashes } from '../../operations/gate/gate.ts';
import type { Plan } from '../../operations/plan.ts';
import { planChanges } from '../../operations/run/changes/plan-changes.ts';
import { planRepair } from '../../operations/run/changes/plan-repair.ts';
import { readClusterState } from '../../operations/run/cluster-state.ts';
import type { PlanRunner } from '../../operations/run/execute-plan.ts';
import { surveyCertificates } from '../../operations/run/survey-certificates.ts';
import { enterOf } from '../enter.ts';
import { notify } from '../print.ts';
import type { FixFlags, FixSource } from './fix-source.ts';

/** A plan, and the way to its cluster. */
export interface FixPlan {
	readonly plan: Plan;
	readonly runner: PlanRunner;
	/** Set if the plan reaches etcd through sessions on the hosts, which end with this command. */
	readonly close?: () => void;
}

/** Throws `ExpectedError` if the fix is refused, or needs other access. */
export async function planFix(
	{ cause, guess, fix }: OfferedFix,
	run: Run,
	source: FixSource,
	flags: FixFlags,
	signal: AbortSignal,
): Promise<FixPlan> {
	const target = source.targetOf(run);
	if (needsHosts(fix) && !target.nodes) {
		throw new ExpectedError(t('This fix changes a host. Run `quorum fix` on that host, or with --ssh HOST….'));
	}
	if (fix.kind === 'repair') {
		const planned = await planForEtcd(fix, run, source, flags, signal);
		const steps = cause?.steps ?? [];
		const earlier = steps.slice(0, steps.indexOf(fix.step)).map(step => t('First: {0}', stepText(step)));
		return { ...planned, plan: { ...planned.plan, notes: [...earlier, ...planned.plan.notes] } };
	}
	const runner = { connection: { name: target.name, endpoints: [] }, secrets: {}, hostSecrets: hostSecretsOf(target) };
	if (fix.kind === 'renew-nodes') {
		return { runner, plan: await planRenewal(fix.words, target.nodes, signal) };
	}
	// The diagnoses of the plan do not take the route to etcd, so this one would have seen more than they can.
	const comparable = flags.route === undefined ? run : undefined;
	const request = cause ? { changes: fix.changes, cause } : { changes: fix.changes, guess };
	return { runner, plan: await planChanges(request, target, signal, comparable) };
}

async function planForEtcd(
	repair: NamedRepair,
	run: Run,
	{ source }: FixSource,
	flags: FixFlags,
	signal: AbortSignal,
): Promise<FixPlan> {
	const endpoints = (run.collected.facts.endpoints ?? []).map(({ url }) => url);
	const opened =
		source.kind === 'nodes' && (await openEtcdThroughNodes(source.choice, endpoints, flags.timeout, signal));
	try {
		const { connection, secrets } = opened || (source.kind === 'endpoints' ? source : await enterOf(flags));
		const options = { comparesData: needsHashes(repair.repair), tell: notify };
		const state = await readClusterState(connection, secrets, flags.timeout, signal, options);
		return { plan: planRepair(state, repair), runner: { connection, secrets }, ...(opened && { close: opened.close }) };
	} catch (error) {
		if (opened) {
			opened.close();
		}
		throw error;
	}
}

/** Only for the hosts that the step names. With a hosts file, it names none. */
async function planRenewal(
	words: readonly string[],
	nodes: NodeChoice | undefined,
	signal: AbortSignal,
): Promise<Plan> {
	const logins = listLogins(nodes);
	const named = logins.filter(({ ssh }) => words.includes(destinationOf(ssh)));
	const surveyed = await surveyCertificates(named.length > 0 ? named : logins, signal);
	const plan = renewalPlan(surveyed, words.includes('--kubelet-only'), Date.now());
	if (!plan) {
		throw new ExpectedError(t("Nothing to renew: no kubelet's client certificate has expired."));
	}
	return plan;
}
