import { t } from '../../base/localize.ts';
import { isMasked } from '../../base/masks.ts';
import { namesOf } from '../../base/name-list.ts';
import type { Proposed, Variant } from '../../engine/candidate.ts';
import { diagnoseHosts } from '../../etcd/steps/host-steps.ts';
import { identifyReason } from '../../host/analysis/same-reason.ts';
import { nameHost } from '../../host/reasons/join-steps.ts';
import type { LogReason } from '../../logs/explain.ts';
import { nameFault } from '../../logs/fault-names.ts';
import { quoteLine } from '../../logs/quote-line.ts';
import type { ManualStep } from '../../model/action.ts';
import type { Facts } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import { nodeSymptoms } from '../analysis/node-symptoms.ts';
import { controlPlanePods, flagsOf } from '../analysis/pods.ts';
import { quoteId, type IdlePod } from '../analysis/workloads/idle-pods.ts';
import { describeIdleControllers, failsEverywhere, isAboutLease } from '../analysis/workloads/instances.ts';
import { installationOf } from '../../procedures/find-installation.ts';
import type { Installation } from '../../procedures/installation.ts';

export interface PodFailure extends IdlePod {
	readonly variant: Variant;
}

type Described = Pick<Proposed<ManualStep>, 'about' | 'effect' | 'impact' | 'action' | 'evidence'>;

/** The causes for failing pods of the control plane, as far as the API shows them. Those with the same reason become one. */
export function proposeForPods(
	failures: readonly PodFailure[],
	facts: Partial<Facts>,
	findings: readonly Finding[],
): Proposed<ManualStep>[] {
	const components = [...new Set(failures.map(({ component }) => component))];
	const idle = components.filter(name => {
		const nodes = failures.filter(({ component }) => component === name).map(({ node }) => node);
		return failsEverywhere(name, nodes, [], facts);
	});
	const identify = ({ reason, component }: PodFailure): string =>
		JSON.stringify([
			identifyReason(reason, component),
			reason.id === quoteId && reason.line.replace(/[\da-f]{8,}|\d+/g, ''),
		]);
	return [...Map.groupBy(failures, identify)].flatMap(([key, alike]) =>
		alike.map((failure): Proposed<ManualStep> => {
			const { component, pod, reason, variant } = failure;
			const isOwn = (finding: Finding): boolean =>
				(nodeSymptoms.includes(finding.check) && finding.subject.kind === 'object' && finding.subject.name === pod) ||
				(idle.includes(component) && isAboutLease(finding, [component]));
			// A pod that has only just started has no finding yet, but needs the same steps.
			const describe = (): Described => describeFailures(alike, idle, installationOf(facts));
			const isUnready = component === 'kube-apiserver' && idle.includes(component);
			return {
				variant: { ...variant, ...nameFault(reason) },
				breaks: [{ program: component, node: failure.node }],
				because: reason.because,
				...describe(),
				layer: isUnready ? 'api-server' : reason.layer,
				anchor: {
					kind: 'flag',
					component,
					flags: reason.flag === undefined ? [] : [reason.flag],
					member: failure.node,
					...findRunningFlag(pod, reason, facts),
				},
				...(reason.id === quoteId && { isQuote: true }),
				sameFault: { key, place: pod, describe },
				explains: findings.some(isOwn)
					? findings.filter(finding => isOwn(finding) || isAboutFlag(finding, failure))
					: [],
			};
		}),
	);
}

/** These prove that the flag is set, even if the kubelet could not update the mirror of its pod. */
const unknownFlags = ['unknown-flag', 'etcd-unknown-flag', 'undefined-flag'];

/** For the anchor of the flag that a log names. Empty unless the pod has it: a log can also name a flag that is missing. */
export function findRunningFlag(
	name: string,
	reason: LogReason,
	{ pods }: Partial<Facts>,
): { running?: { value?: string } } {
	if (reason.flag === undefined) {
		return {};
	}
	const pod = controlPlanePods(pods?.objects ?? []).find(({ metadata }) => metadata.name === name);
	const value = pod && flagsOf(pod)[reason.flag];
	if (unknownFlags.includes(reason.id) || isMasked(value)) {
		return { running: {} };
	}
	return value === undefined ? {} : { running: { value } };
}

/** A flag that a program refuses also differs from the other nodes. */
function isAboutFlag({ anchor, check, severity }: Finding, { component, reason }: PodFailure): boolean {
	return (
		(severity !== 'error' || check === 'kubernetes/apiserver-authorization-off') &&
		anchor?.kind === 'flag' &&
		anchor.component === component &&
		anchor.flags.join() === reason.flag
	);
}

function describeFailures(alike: readonly PodFailure[], idle: readonly string[], at: Installation): Described {
	const stopped = idle.filter(name => alike.some(({ component }) => component === name));
	const nodes = [...new Set(alike.map(({ node }) => node))];
	const fixes = new Map(
		nodes.flatMap(host =>
			alike
				.filter(({ node }) => node === host)
				.flatMap(({ reason }) =>
					reason.steps(at).map((step): [string, ManualStep] => [`${host} ${step.text}`, { host, ...step }]),
				),
		),
	);
	const hasApiServer = stopped.includes('kube-apiserver');
	const [what, where] = [namesOf(alike.map(({ component }) => component)), namesOf(nodes)];
	const inTurn = t('Change one node at a time, and wait until its pod is ready.');
	return {
		about: t('{0} on {1}', what, where),
		effect: hasApiServer
			? t('No API server is ready')
			: (describeIdleControllers(stopped) ?? t('{0} on {1} is not working', what, where)),
		impact: hasApiServer ? 'api-server' : stopped.length > 0 ? 'workloads' : 'redundancy',
		evidence: [
			...alike.slice(0, 1).map(({ pod, reason }) => t('Pod {0}: {1}', pod, quoteLine(reason.line))),
			...(alike.length > 1
				? [t('These pods are failing in the same way: {0}.', alike.map(({ pod }) => pod).join(', '))]
				: []),
		],
		action: [
			...[...fixes.values()].map((step, index) =>
				nodes.length > 1 ? nameHost(index === 0 ? { ...step, warning: inTurn } : step) : step,
			),
			diagnoseHosts(t('If it still fails, check its node.'), nodes),
		],
	};
}
