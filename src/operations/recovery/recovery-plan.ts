import { t } from '../../base/localize.ts';
import type { Plan, PlanAccess } from '../plan.ts';
import { actHostOf, type ActHost } from './act-host.ts';
import { isAssessed, type Assessed, type Assessment } from './assessment.ts';
import type { Decision, Method, Way } from './decide.ts';
import { rancherPlan } from './rancher-plan.ts';
import { serversOf } from './rancher-server.ts';
import { readingsOf } from './changes/readings.ts';
import { unusedMembers } from './unused-members.ts';
import { requiresClientCertificate } from '../../model/flags.ts';
import { forgottenVoters, leftOut } from './left-out.ts';
import { planNewCluster, planRestore, planStart, planStop, type PlanOrder } from './method-plans.ts';

export type { PlanOrder } from './method-plans.ts';

/** Creates the plan for a recovery method, or returns the reason why the method cannot be automated. */
export function recoveryPlan(
	way: Way & { readonly kind: Method },
	decision: Decision,
	assessments: readonly Assessment[],
	order: PlanOrder,
): Plan | string {
	const { file, restoredId: _, deliberate, ...heading } = order;
	const unlisted = [...decision.unlisted, ...forgottenVoters(file?.members ?? [], assessments, decision)];
	const servers = serversOf(assessments);
	if (servers.length > 0) {
		return rancherPlan(servers, way, { ...decision, unlisted }, assessments, {
			...heading,
			...(file && { file }),
			...(deliberate && { deliberate }),
		});
	}
	const readings = readingsOf(assessments, way.stopsLeader ? [] : deliberate);
	const addsFlags = way.kind === 'force-new-cluster' || way.kind === 'restore-snapshot';
	const reached = assessments.map(each => {
		const host = actHostOf(each, order.id);
		return {
			name: each.host.name,
			host: addsFlags && typeof host !== 'string' ? (host.runs.ignoresFlags ?? host) : host,
		};
	});
	const hosts = reached.map(({ host }) => host).filter(host => typeof host !== 'string');
	const plan = { ...heading, hosts: [...new Set([...hosts, ...readings].map(({ ssh }) => ssh))], losses: way.losses };
	if (way.kind === 'stop-new-cluster') {
		return { ...plan, ...planStop(way, decision, assessments, reached, hosts, readings) };
	}
	const left = leftOut(assessments, reached, { ...decision, unlisted }, hosts);
	const notes = [...way.reasons, ...unusedMembers(way, decision, assessments), ...silentMembers(assessments)];
	const assessed = (host: ActHost) => assessments.filter(isAssessed).find(each => each.host.name === host.name);
	const accessTo = (used: readonly ActHost[], hasAuthentication: boolean | undefined) =>
		accessOf(used, assessed, hasAuthentication ?? false, deliberate !== undefined || way.stopsLeader === true);
	const situation = { plan, assessments, reached, hosts, left, readings, notes, assessed, accessTo };
	switch (way.kind) {
		case 'start':
			return planStart(situation, decision);
		case 'force-new-cluster':
			return planNewCluster(situation, way);
		case 'restore-snapshot':
			return planRestore(situation, decision, order);
	}
}

function silentMembers(assessments: readonly Assessment[]): string[] {
	return assessments
		.filter(isAssessed)
		.filter(({ look, hasLeader }) => look?.process && hasLeader === undefined)
		.map(({ host }) => t('etcd on {0} runs, but does not respond, or the host has neither curl nor wget.', host.name));
}

function accessOf(
	hosts: readonly ActHost[],
	assessed: (host: ActHost) => Assessed | undefined,
	hasAuthentication: boolean,
	allowsLeader: boolean,
): PlanAccess {
	const running = hosts.filter(host => assessed(host)?.hasLeader !== undefined).map(({ clientUrl }) => clientUrl);
	const verifiesClients = ({ clientUrl, look: { flags } }: ActHost) =>
		clientUrl.startsWith('https:') && requiresClientCertificate(flags);
	if (hosts.some(verifiesClients)) {
		return { running, allowsLeader, requires: 'certificate' };
	}
	return hasAuthentication ? { running, allowsLeader, requires: 'identity' } : { running, allowsLeader };
}
