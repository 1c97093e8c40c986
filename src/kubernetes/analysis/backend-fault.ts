import { t } from '../../base/localize.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import { parseErrorChain } from '../../logs/error-chain.ts';
import { findFailure } from '../../logs/failures/index.ts';
import { manual, type Step } from '../../model/action.ts';
import type { Anchor } from '../../model/finding.ts';
import {
	covers,
	coversInDetail,
	fieldOf,
	itemsOf,
	numberOf,
	textOf,
	type Json,
	type KubeObject,
} from '../../model/kubernetes.ts';
import { backendOf, isScaledToZero, isStarting, podFailureOf, refusalOf } from './backends.ts';
import { servedServicesOf } from './dependency-graph.ts';
import { keyOf, lookUp } from './lookup.ts';
import { fieldAnchor } from './problem.ts';
import { isPodReady } from './recovery.ts';
import { serviceOf } from './webhooks.ts';
import { findBadRollout } from './workloads/bad-rollout.ts';
import { correctAddOnImage, restoreDnsReplicas, type AddOnFacts } from '../steps/add-on-steps.ts';
import { onObject, repairPod, scaleUp, shortName } from '../steps/object-steps.ts';
import { describeRollout, rollBackFirst } from '../steps/rollout-steps.ts';

/** Why a webhook, an aggregated API or an add-on does not work. */
export interface BackendFault {
	/** Follows its name and a colon: "its pod policy/gate-1 keeps crashing". */
	readonly reason: string;
	readonly evidence: readonly string[];
	readonly steps: readonly Step[];
	/** Without pods that fail for a reason outside of them, which has its own cause. */
	readonly broken: readonly (KubeObject | string)[];
	readonly anchor?: Anchor | undefined;
	/** It is being installed or restarted, and nothing has failed yet. */
	readonly isStarting?: boolean | undefined;
}

type ObjectFacts = AddOnFacts & { readonly now: number };

/** Undefined if the Service of this `clientConfig` has a ready endpoint at its port, or if there is only a URL. */
export function serviceFaultOf(facts: ObjectFacts, config: Json | undefined): BackendFault | undefined {
	const reference = serviceOf(config);
	if (!reference || !facts.services || !(facts.endpointSlices || facts.services.partial)) {
		return undefined;
	}
	const named = { kind: 'Service', ...reference };
	const [service, name] = [lookUp(facts, named), shortName(named)];
	if (!service) {
		const steps = [manual(t('Install the application of Service {0} again, for example with its Helm chart.', name))];
		const fault = { reason: t('its Service {0} does not exist', name), evidence: [], steps, broken: [] };
		return covers(facts.services, reference.namespace) ? fault : undefined;
	}
	if (textOf(service, 'spec', 'type') === 'ExternalName') {
		return undefined;
	}
	const { port } = reference;
	const ports = itemsOf(service, 'spec', 'ports').map(each => numberOf(each, 'port'));
	if (!ports.includes(port)) {
		const value = `[{"op":"add","path":"/spec/ports/0/port","value":${port}}]`;
		return {
			reason: t('its Service {0} has no port {1}', name, port),
			evidence: [t('The ports of the Service are: {0}.', ports.join(', '))],
			steps: [
				manual(t('If nothing else uses port {0} of the Service, change it to {1}.', ports[0] ?? '', port), {
					calls: [onObject('patch', service, '--type=json', `--patch=${value}`)],
				}),
			],
			broken: [],
			anchor: fieldAnchor(service, 'spec', 'ports'),
		};
	}
	if (servedServicesOf(facts).has(keyOf(service))) {
		return undefined;
	}
	const { pods, workloads } = backendOf(facts, service);
	const hasSelector = fieldOf(service, 'spec', 'selector') !== undefined;
	const hasAllPods = hasSelector && coversInDetail(facts.pods, reference.namespace);
	if (!covers(facts.endpointSlices, reference.namespace) && (!hasAllPods || pods.some(isPodReady))) {
		return undefined;
	}
	const fault = podsFaultOf(facts, pods, workloads);
	if (fault) {
		return { ...fault, broken: [...fault.broken, service] };
	}
	const text = t(
		'Compare the selector and the target port of the Service with the pods of its application. Install the application again if it is gone.',
	);
	return {
		reason:
			hasAllPods && pods.length === 0
				? t('its Service {0} selects no pods', name)
				: t('its Service {0} has no ready endpoints', name),
		evidence: [],
		steps: [manual(text, { calls: [onObject('describe', service)] })],
		broken: [service],
		anchor: fieldAnchor(service, 'spec', 'selector'),
	};
}

/** Why these pods are not ready, or why their workloads have none. */
export function podsFaultOf(
	facts: ObjectFacts,
	pods: readonly KubeObject[],
	workloads: readonly KubeObject[],
): BackendFault | undefined {
	const failures = pods.filter(pod => !isPodReady(pod)).map(pod => ({ pod, ...podFailureOf(facts, pod) }));
	const own = failures.filter(({ log }) => log);
	const [first] = [...own, ...failures];
	if (first) {
		const name = shortName(first.pod);
		// Without a log, the pod has not failed by itself.
		const rollout = first.log && findBadRollout(facts, first.pod);
		const correction = correctAddOnImage(facts, first.pod);
		const repair = correction ? [correction] : repairPod(facts, first.pod, first);
		return {
			reason: t('its pod {0} {1}', name, first.words),
			evidence: [
				...(first.detail ? [t('Pod {0}: {1}', name, first.detail)] : []),
				...(rollout ? describeRollout(rollout) : []),
			],
			steps: rollout ? rollBackFirst([rollout], []) : repair,
			broken: own.map(({ pod }) => pod),
			isStarting: failures.every(({ pod }) => isStarting(pod, facts.now)),
		};
	}
	const [workload] = workloads.toSorted((a, b) => Number(isScaledToZero(a)) - Number(isScaledToZero(b)));
	if (!workload || pods.length > 0) {
		return undefined;
	}
	const [{ kind }, name, refusal] = [workload, shortName(workload), refusalOf(facts, workload)];
	if (isScaledToZero(workload)) {
		return {
			reason: t('its {0} {1} is scaled to 0', kind, name),
			evidence: [],
			steps: [restoreDnsReplicas(facts, workload) ?? scaleUp(workload)],
			broken: [workload],
			anchor: fieldAnchor(workload, 'spec', 'replicas'),
		};
	}
	if (refusal === undefined && facts.pods?.partial && !coversInDetail(facts.pods, workload.metadata.namespace)) {
		return undefined;
	}
	return {
		reason: t('its {0} {1} has no pods', kind, name),
		evidence: refusal === undefined ? [] : [t('{0} {1}: {2}', kind, name, wholeMessage(refusal))],
		steps: [manual(t('Find out why it has no pods.'), { calls: [onObject('describe', workload)] })],
		broken: [],
	};
}

/** Why calls fail although there is a server. `setBundle` replaces the CA bundle with the variable CA_BUNDLE. */
export function callFaultOf(message: string, setBundle: Step['calls']): BackendFault {
	const { failure, words = '' } = parseErrorChain(message) ?? {};
	const meaning = findFailure(failure)?.ofCall;
	const fault = { evidence: [wholeMessage(message)], broken: [] };
	if (!meaning) {
		return {
			...fault,
			reason: failure === undefined ? t('its response is an error') : t('the connection fails ({0})', words),
			steps: [manual(t('Compare its address and path with its server, and read the log of the server.'))],
		};
	}
	const byHand = t(
		'If no tool such as cert-manager injects it, set CA_BUNDLE to the CA certificate in base64, and run:',
	);
	const steps = meaning.steps.map(step =>
		step.setsBundle ? manual(`${t(step.remedy)} ${byHand}`, { calls: setBundle }) : manual(t(step.remedy)),
	);
	return { ...fault, reason: t(meaning.because, words), steps };
}
