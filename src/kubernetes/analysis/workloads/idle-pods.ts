import { t } from '../../../base/localize.ts';
import { wholeMessage } from '../../../base/whole-message.ts';
import { isReadOnHost } from '../../../host/analysis/node-condition.ts';
import { findStartError, isAboutDuty, weighErrors } from '../../../host/analysis/ongoing-errors.ts';
import { authorizationOff, explainRefusedProbe } from '../../../host/analysis/probe-failure.ts';
import { findNamedFlag } from '../../../host/reasons/explain-log.ts';
import { describeDenial, readDenial, restoreRole } from '../../../logs/denial.ts';
import type { LogExplanation, LogReason } from '../../../logs/explain.ts';
import { quoteLine } from '../../../logs/quote-line.ts';
import { manual } from '../../../model/action.ts';
import type { Facts } from '../../../model/facts.ts';
import type { Finding } from '../../../model/finding.ts';
import type { KubeObject } from '../../../model/kubernetes.ts';
import { explainRejection } from '../components/rejected-certificate.ts';
import { componentOf, containerStatusesOf, controlPlanePods, flagsOf, isLongUnready, nodeNameOf } from '../pods.ts';
import { acceptsWrites } from '../state.ts';
import { listPodWarnings } from './cluster-view.ts';
import { isAboutLease } from './instances.ts';

/** The ID of a reason that only quotes an error. */
export const quoteId = 'quoted-error';

export interface IdlePod {
	readonly component: string;
	readonly node: string;
	readonly pod: string;
	readonly reason: LogReason;
}

/** The pods of the control plane that are not ready, or whose lease is lost, with the reason in their events or their present log. */
export function findIdlePods(facts: Partial<Facts> & Pick<Facts, 'now'>, findings: readonly Finding[]): IdlePod[] {
	const lost = findings.filter(({ check }) => check === 'kubernetes/leader-lost' && acceptsWrites(facts));
	return controlPlanePods(facts.pods?.objects ?? []).flatMap(pod => {
		const [component = '', node = ''] = [componentOf(pod), nodeNameOf(pod)];
		const isUnready = containerStatusesOf(pod).some(({ ready }) => !ready);
		const isIdle = isUnready || lost.some(finding => isAboutLease(finding, [component]));
		const reason =
			isIdle && component !== 'etcd' && !isReadOnHost(component, node, facts) && explainIdlePod(pod, isUnready, facts);
		return reason ? [{ component, node, pod: pod.metadata.name, reason: explainRejection(reason, pod, facts) }] : [];
	});
}

function explainIdlePod(
	pod: KubeObject,
	isUnready: boolean,
	facts: Partial<Facts> & Pick<Facts, 'now'>,
): LogReason | undefined {
	const [component = '', flags] = [componentOf(pod), flagsOf(pod)];
	const probe = isUnready ? listPodWarnings(pod, facts).findLast(message => /probe failed/.test(message)) : undefined;
	const refused = probe === undefined ? undefined : explainRefusedProbe(probe, component, flags);
	// An API server that starts replies with 403 until it has read the roles.
	if (
		refused &&
		(refused.flag === 'anonymous-auth' || refused.id === authorizationOff || isLongUnready(pod, facts.now))
	) {
		return refused;
	}
	const { name, namespace } = pod.metadata;
	const { lines = [] } =
		facts.podLogs?.find(log => log.pod === name && log.namespace === namespace && !log.previous) ?? {};
	const [error] = weighErrors(lines, component, { now: facts.now }).filter(({ reason }) => !reason?.isOfClient);
	const known = error?.reason ?? (isUnready ? findStartError(lines, component) : undefined);
	const denial = known && readDenial(known.line, component);
	if (denial) {
		return { ...known, because: describeDenial(denial), steps: () => [restoreRole(denial)] };
	}
	if (known || !error || !isAboutDuty(error.line)) {
		return known?.isSymptom ? undefined : known;
	}
	const because = t('{0} keeps logging this error: {1}', component, quoteLine(error.line).replace(/\.$/, ''));
	return { ...quote(because, error.line), flag: findNamedFlag(error.line, flags) };
}

/** For a run that has ended with an error that no rule knows. */
export function quoteEnd(component: string, { reasons, ending, lastError }: LogExplanation): LogReason | undefined {
	return reasons.length === 0 && ending === 'error' && lastError !== undefined
		? quote(t('{0} exits with this error: {1}', component, wholeMessage(lastError).replace(/\.$/, '')), lastError)
		: undefined;
}

function quote(because: string, line: string): LogReason {
	return { id: quoteId, layer: 'controllers', because, line, steps: () => [manual(t('Fix the error that it logs.'))] };
}
