import { parseQuantity } from '../../base/formats/kubernetes-quantity.ts';
import { t } from '../../base/localize.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import { manualCause } from '../../engine/cause.ts';
import { diagnoseHosts } from '../../etcd/steps/host-steps.ts';
import { kubectl, manual, type ManualStep } from '../../model/action.ts';
import { itemsOf, textOf, type KubeObject } from '../../model/kubernetes.ts';
import { dependencyFacts, dependentChecks, dependentsOf, podsInWords } from '../../kubernetes/analysis/dependents.ts';
import { endWords } from '../../kubernetes/analysis/endings.ts';
import { lookUp, namedOf, topWorkload, type Lists } from '../../kubernetes/analysis/lookup.ts';
import { containerStatusesOf, nodeNameOf } from '../../kubernetes/analysis/pods.ts';
import {
	isOfSeveralWorkloads,
	sharedErrorsOf,
	type SharedError,
} from '../../kubernetes/analysis/workloads/shared-errors.ts';
import { crashDetail } from '../../kubernetes/analysis/workloads/waiting.ts';
import { workloadPods } from '../../kubernetes/analysis/workloads/workloads.ts';
import { onObject } from '../../kubernetes/steps/object-steps.ts';
import { findUnsettledPods } from '../../kubernetes/analysis/workloads/unsettled-pods.ts';

interface Common {
	readonly because: string;
	readonly evidence: readonly string[];
	readonly action: readonly ManualStep[];
	readonly broken: readonly (KubeObject | string)[];
}

/**
 * No other cause applies, and failing workloads have something in common: an error of the kubelet, a node, an injected
 * container or a tiny memory limit.
 */
export default manualCause({
	id: 'kubernetes/pods-fail-alike',
	title: 'Several workloads are failing in the same way',
	needs: ['pods', 'now'],
	uses: dependencyFacts,
	acceptsPartial: true,
	explains: dependentChecks,
	isFallback: true,
	*find(facts, findings) {
		const stalled = sharedErrorsOf(facts).flatMap(commonIn);
		for (const all of Map.groupBy([...stalled, ...injectedCrashes(facts)], ({ because }) => because).values()) {
			const [first] = all;
			const { findings: explains, workloads } = dependentsOf(
				facts,
				findings,
				all.flatMap(({ broken }) => broken),
			);
			if (first && workloads.length > 0) {
				const { because, evidence, action } = first;
				const effect = t('{0} cannot start', podsInWords(workloads));
				yield { because, evidence, action, effect, impact: 'workloads', layer: 'workloads', explains };
			}
		}
	},
});

function commonIn({ message, pods }: SharedError): Common[] {
	const [first] = pods;
	if (!first) {
		return [];
	}
	const nodes = [...new Set(pods.flatMap(pod => nodeNameOf(pod) ?? []))];
	const broken = message.includes('sandbox') ? [...pods, ...nodes.map(node => `Network/${node}`)] : pods;
	const error = wholeMessage(message.trim()).replace(/\.$/, '');
	const limit = tinyLimitOf(first);
	if (limit !== undefined && pods.every(tinyLimitOf)) {
		const text = t(
			'Correct the unit in the pod templates, or in the LimitRange that gives the default. Then replace the pods.',
		);
		const calls = [kubectl(`--namespace=${first.metadata.namespace}`, 'describe', 'limitranges')];
		const because = t('their memory limit of {0} is less than 1 MiB', limit);
		return [{ because, evidence: [error], action: [manual(text, { calls })], broken }];
	}
	const read = manual(t("Read the pod's events, and fix what they report."), {
		calls: [onObject('describe', first)],
	});
	const [node = ''] = nodes;
	return [
		nodes.length === 1
			? {
					because: t('the kubelet on {0} reports the same error for each: {1}', node, error),
					evidence: [],
					action: [read, diagnoseHosts(t('Find out why {0} is not working.', node), nodes)],
					broken,
				}
			: {
					because: t('{0} nodes report the same error for each: {1}', nodes.length, error),
					evidence: [],
					action: [read],
					broken,
				},
	];
}

/** Less than any container needs, as after `128m` for `128Mi`. */
function tinyLimitOf(pod: KubeObject): string | undefined {
	return itemsOf(pod, 'spec', 'containers')
		.map(container => textOf(container, 'resources', 'limits', 'memory'))
		.find(limit => (parseQuantity(limit) || Infinity) < 2 ** 20);
}

/** Containers that are in the pods of several workloads but in none of their templates, and crash. */
function injectedCrashes(facts: Lists): Common[] {
	const crashes = workloadPods(findUnsettledPods(facts.pods?.objects ?? [])).flatMap(pod =>
		containerStatusesOf(pod)
			.filter(status => status.waiting?.reason === 'CrashLoopBackOff' || crashDetail(pod, status) !== undefined)
			.filter(({ name }) => isInjected(facts, pod, name))
			.map(status => ({ pod, status })),
	);
	return [...Map.groupBy(crashes, ({ status }) => status.name)].flatMap(([name, all]) => {
		const [[first], pods] = [all, all.map(({ pod }) => pod)];
		if (!first || !isOfSeveralWorkloads(pods)) {
			return [];
		}
		const readLog = manual(t("Read the pod's log, and fix what it reports."), {
			calls: [onObject('logs', first.pod, `--container=${name}`, '--tail=50')],
		});
		const findInjector = manual(
			t('Correct or roll back the application that adds this container. Then replace the pods.'),
			{
				calls: [kubectl('get', 'mutatingwebhookconfigurations')],
			},
		);
		return {
			because:
				first.status.ended?.exitCode === 0
					? t('the container {0}, which admission adds to each of them, keeps exiting', name)
					: t('the container {0}, which admission adds to each of them, keeps crashing', name),
			evidence: [t('Pod {0}: {1}', first.pod.metadata.name, endWords(first.status.ended))],
			action: [readLog, findInjector],
			broken: pods,
		};
	});
}

function isInjected(facts: Lists, pod: KubeObject, name: string): boolean {
	const workload = lookUp(facts, topWorkload(facts, namedOf(pod)));
	const declared = ['containers', 'initContainers'].flatMap(list =>
		itemsOf(workload, 'spec', 'template', 'spec', list),
	);
	return declared.length > 0 && declared.every(container => textOf(container, 'name') !== name);
}
