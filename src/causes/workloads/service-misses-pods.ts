import { t } from '../../base/localize.ts';
import type { Proposed } from '../../engine/candidate.ts';
import { cause } from '../../engine/cause.ts';
import { manual, type Step } from '../../model/action.ts';
import { withReplacement } from '../../model/anchor.ts';
import type { Anchor, Finding } from '../../model/finding.ts';
import { textOf, type KubeObject } from '../../model/kubernetes.ts';
import { findNearMiss, findPortMisses } from '../../kubernetes/analysis/applications/service-match.ts';
import { findClient } from '../../kubernetes/analysis/applications/service-users.ts';
import { kindAndName } from '../../kubernetes/analysis/managers/manager-words.ts';
import { backendOf, isScaledToZero } from '../../kubernetes/analysis/backends.ts';
import {
	dependencyFacts,
	dependentChecks,
	dependentsOf,
	workloadsInWords,
} from '../../kubernetes/analysis/dependents.ts';
import { lookUp, namedOf, type Lists } from '../../kubernetes/analysis/lookup.ts';
import { fieldAnchor } from '../../kubernetes/analysis/problem.ts';
import { inNamespace } from '../../kubernetes/analysis/selectors.ts';
import { joinSteps, maxJoined, onObject, shortName } from '../../kubernetes/steps/object-steps.ts';
import { correctPort, correctSelector } from '../../kubernetes/steps/service-steps.ts';

const [noEndpoints, portMismatch] = [
	'kubernetes/service-without-endpoints',
	'kubernetes/service-port-mismatch',
] as const;

const scaledToZero = () => ({ id: 'kubernetes/scaled-to-zero', title: t('Workload is scaled to 0') });
const missesPods = () => ({ id: 'kubernetes/service-misses-pods', title: t('Service does not reach its pods') });

/** Equal `because` means the same mistake. */
interface Miss {
	readonly service: KubeObject;
	readonly because: string;
	readonly evidence?: string;
	readonly step: Step;
	readonly anchor: Anchor;
	readonly grade: 'certain' | 'likely' | 'scaled';
}

/**
 * The selector of a Service differs from the labels of a workload in one label, or its target port or protocol differs from
 * the ports of its pods. A container can listen on a port that it does not declare, so that is certain only with a probe.
 * Or its workload is scaled to 0 without an autoscaler, although an Ingress, an HTTPRoute or a pod uses the Service.
 */
export default cause({
	id: 'kubernetes/service-misses-pods',
	title: 'Service does not reach its pods',
	variants: () => [missesPods(), scaledToZero()],
	needs: ['services', 'pods'],
	uses: [...dependencyFacts, 'httpRoutes', 'podLogs'],
	acceptsPartial: true,
	explains: [...dependentChecks, portMismatch],
	*find(facts, findings) {
		const reported = findings.filter(({ check }) => check === noEndpoints || check === portMismatch);
		const byService = Map.groupBy(reported, ({ subject }) =>
			subject.kind === 'object' ? lookUp(facts, { ...subject, kind: 'Service' }) : undefined,
		);
		const misses = [...byService].flatMap(([service, own]) => (service && findMiss(facts, service, own)) ?? []);
		for (const [first, ...others] of Map.groupBy(misses, ({ because, grade }) => `${grade} ${because}`).values()) {
			if (first) {
				const all = [first, ...others];
				const services = all.map(({ service }) => service);
				// A wrong port does not explain why the pods are not ready.
				const own = services.flatMap(service => byService.get(service) ?? []);
				const ofPorts = own.filter(({ check }) => check === portMismatch);
				const explains = ofPorts.length > 0 ? ofPorts : dependentsOf(facts, findings, services).findings;
				yield { ...explain(first, all), explains };
			}
		}
	},
});

function findMiss(facts: Lists, service: KubeObject, findings: readonly Finding[]): Miss | undefined {
	const { pods, workloads } = backendOf(facts, service);
	if (findings.some(({ check }) => check === portMismatch)) {
		return findPortMiss(facts, service);
	}
	const [workload] = workloads;
	if (pods.length > 0 || !workloads.every(each => isScaledToZero(each) && !hasAutoscaler(facts, each))) {
		return undefined;
	}
	if (!workload) {
		return findSelectorMiss(facts, service);
	}
	const client = findClient(facts, service);
	if (!client) {
		return undefined;
	}
	return {
		service,
		because: t('the workload is scaled to 0, which may be intended'),
		evidence: t(
			'{0} {1} has 0 replicas, but {2} uses its Service.',
			workload.kind,
			shortName(workload),
			kindAndName(client),
		),
		step: manual(t('If it should run, set REPLICAS to its number of pods, and scale it up.'), {
			calls: [onObject('scale', workload, { before: '--replicas=', variable: 'REPLICAS' })],
		}),
		anchor: fieldAnchor(workload, 'spec', 'replicas'),
		grade: 'scaled',
	};
}

function hasAutoscaler({ horizontalPodAutoscalers }: Lists, { metadata }: KubeObject): boolean {
	return inNamespace(horizontalPodAutoscalers?.objects ?? [], metadata.namespace).some(
		each => textOf(each, 'spec', 'scaleTargetRef', 'name') === metadata.name,
	);
}

function findSelectorMiss(facts: Lists, service: KubeObject): Miss | undefined {
	const miss = findNearMiss(facts, service);
	if (!miss) {
		return undefined;
	}
	const { workload, key, wanted, found } = miss;
	const [label, name] = [`${key}=${wanted}`, workloadsInWords([workload])];
	return {
		service,
		because: found
			? t('it selects {0}, but the pods of {1} have {2}', label, name, found.join('='))
			: t('it selects {0}, which the pods of {1} do not have', label, name),
		step: correctSelector(facts, service, miss),
		anchor: withReplacement(
			fieldAnchor(service, 'spec', 'selector', key),
			found?.[0] === key ? { from: wanted, to: found[1] } : undefined,
		),
		grade: 'certain',
	};
}

function findPortMiss(facts: Lists, service: KubeObject): Miss | undefined {
	const [miss] = findPortMisses(facts, service);
	if (!miss) {
		return undefined;
	}
	const { index, field, because, fitting, isCertain } = miss;
	return {
		service,
		because,
		...(!isCertain && {
			evidence: t('This is not certain, because a container can listen on a port that it does not declare.'),
		}),
		step: correctPort(facts, service, miss),
		anchor: withReplacement(
			fieldAnchor(service, 'spec', 'ports', index, field),
			fitting === undefined ? undefined : { from: miss.present, to: fitting },
		),
		grade: isCertain ? 'certain' : 'likely',
	};
}

function explain({ because, grade, anchor }: Miss, all: readonly Miss[]): Proposed {
	const services = workloadsInWords(all.map(({ service }) => namedOf(service)));
	const shown = all.slice(0, maxJoined);
	return {
		variant: grade === 'scaled' ? scaledToZero() : missesPods(),
		about: services,
		effect:
			grade === 'likely' ? t('Connections to {0} probably fail', services) : t('Connections to {0} fail', services),
		because,
		evidence: [...new Set(shown.flatMap(({ evidence }) => evidence ?? []))],
		action: joinSteps(shown.map(({ step }) => step)),
		impact: grade === 'certain' ? 'workloads' : 'load',
		...(grade === 'likely' && { urgentIf: t('its clients get errors') }),
		layer: 'workloads',
		anchor,
		anchors: all.map(each => each.anchor),
	};
}
