import { t } from '../../base/localize.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import { cause } from '../../engine/cause.ts';
import { namesOf } from '../../base/name-list.ts';
import { kubectl, manual, type Step } from '../../model/action.ts';
import type { CheckId } from '../../model/check-ids.ts';
import {
	conditionOf,
	fieldOf,
	itemsOf,
	jsonEntriesOf,
	textOf,
	type Json,
	type KubeObject,
} from '../../model/kubernetes.ts';
import { dependencyFacts, dependentChecks, dependentsOf, workloadsInWords } from '../analysis/dependents.ts';
import { keyOf } from '../analysis/lookup.ts';
import { stallsOf } from '../analysis/workloads/stalls.ts';
import { isOlder } from '../analysis/time.ts';
import { startMs } from '../analysis/backends.ts';
import { onObject } from '../steps/object-steps.ts';

/** What keeps pods off the nodes. Equal `because` means the same obstacle. */
interface Obstacle {
	readonly because: string;
	/** Later, because thousands of pods can have the same obstacle. */
	steps(): Step[];
	/** The check that reports it for each of these nodes. */
	readonly check?: CheckId;
}

interface Tainted {
	readonly taint: Json;
	readonly names: readonly string[];
}

/** The scheduler finds no node for pods, because of cordoned nodes, a taint, a node selector or missing resources. */
export default cause({
	id: 'kubernetes/no-node-fits',
	title: 'No node accepts the pods',
	needs: ['pods', 'nodes', 'now'],
	uses: dependencyFacts,
	explains: [...dependentChecks, 'kubernetes/node-cordoned', 'kubernetes/node-full', 'kubernetes/node-uninitialized'],
	*find(facts, findings) {
		const nodes = facts.nodes.objects;
		const cordoned = nodes
			.filter(node => fieldOf(node, 'spec', 'unschedulable') === true)
			.map(({ metadata }) => metadata.name);
		const taints = taintsOf(nodes);
		const waiting = stallsOf(facts).flatMap(({ pod, stage, message }) => {
			const obstacle = stage === 'scheduling' && obstacleOf(pod, message.split('. ')[0] ?? '', cordoned, taints);
			return obstacle ? [{ pod, message, obstacle }] : [];
		});
		for (const all of Map.groupBy(waiting, ({ obstacle }) => obstacle.because).values()) {
			const first = all.find(({ pod }) =>
				isOlder(facts.now, conditionOf(pod, 'PodScheduled')?.lastTransitionTime, startMs),
			);
			const {
				findings: own,
				workloads,
				links,
			} = dependentsOf(
				facts,
				findings,
				all.map(({ pod }) => pod),
			);
			if (first && own.length > 0 && workloads.length > 0) {
				const { obstacle, pod, message } = first;
				yield {
					effect: t('Pods of {0} cannot be scheduled', workloadsInWords(workloads)),
					because: obstacle.because,
					evidence: [t('{0}: {1}', keyOf(pod), wholeMessage(message)), ...links],
					action: obstacle.steps(),
					// Jobs that wait for room are a queue.
					impact: workloads.every(({ kind }) => kind.endsWith('Job')) ? 'load' : 'workloads',
					layer: 'controllers',
					explains: [...own, ...findings.filter(({ check }) => check === obstacle.check)],
				};
			}
		}
	},
});

/** Without those that Kubernetes sets for a role or a condition of the node. */
function taintsOf(nodes: readonly KubeObject[]): Tainted[] {
	const all = nodes.flatMap(node =>
		itemsOf(node, 'spec', 'taints').map(taint => ({ taint, name: node.metadata.name })),
	);
	const own = all.filter(
		({ taint }) =>
			textOf(taint, 'effect') !== 'PreferNoSchedule' &&
			!/^node(?:-role)?\.kubernetes\.io\//.test(textOf(taint, 'key') ?? ''),
	);
	return [...Map.groupBy(own, ({ taint }) => taintInWords(taint)).values()]
		.map(same => ({ taint: same[0]?.taint ?? {}, names: same.map(({ name }) => name) }))
		.sort((a, b) => b.names.length - a.names.length);
}

function taintInWords(taint: Json): string {
	const value = textOf(taint, 'value');
	return `${textOf(taint, 'key')}${value ? `=${value}` : ''}:${textOf(taint, 'effect')}`;
}

function tolerates(pod: KubeObject, taint: Json): boolean {
	return itemsOf(pod, 'spec', 'tolerations').some(each => {
		const matches = (field: string): boolean => !textOf(each, field) || textOf(each, field) === textOf(taint, field);
		const hasValue = textOf(each, 'operator') === 'Exists' || textOf(each, 'value') === textOf(taint, 'value');
		return matches('key') && matches('effect') && hasValue;
	});
}

function obstacleOf(
	pod: KubeObject,
	message: string,
	cordoned: readonly string[],
	taints: readonly Tainted[],
): Obstacle | undefined {
	const lacking = [...message.matchAll(/Insufficient ([\w./-]{0,316}\w)|Too many (pods)/g)].map(
		([, name, pods]) => name ?? pods ?? '',
	);
	const isSelective = message.includes("didn't match Pod's node affinity/selector");
	if (message.includes('were unschedulable') && cordoned.length > 0) {
		return {
			because:
				cordoned.length === 1
					? t('node {0} is cordoned', namesOf(cordoned))
					: t('the nodes {0} are cordoned', namesOf(cordoned)),
			steps: () => [
				manual(t('If their maintenance is finished, let the nodes accept pods again.'), {
					calls: [kubectl('uncordon', ...cordoned)],
				}),
			],
			check: 'kubernetes/node-cordoned',
		};
	}
	if (lacking.length > 0) {
		const text = t(
			'Add a node, scale down other workloads, or lower the requests of the pods. This shows what is requested on each node:',
		);
		return {
			because: lacking.includes('pods')
				? t('the nodes have reached their limit of pods')
				: t('no node has enough free {0}', namesOf(lacking.sort())),
			steps: () => [manual(text, { calls: [kubectl('describe', 'nodes')] })],
			check: 'kubernetes/node-full',
		};
	}
	if (isSelective) {
		const labels = jsonEntriesOf(pod, 'spec', 'nodeSelector').map(([key, value]) => `${key}=${String(value)}`);
		return {
			because:
				labels.length > 0
					? t('no available node has the labels {0}', labels.join(', '))
					: t('no available node matches their node affinity'),
			steps: () => [
				manual(t('Label the nodes that should run them, or correct the pod templates.'), {
					calls: [kubectl('get', 'nodes', '--show-labels')],
				}),
			],
		};
	}
	// If a node fails a later filter, the taints of the others are not the obstacle.
	const isOnlyTaints = !/didn't|volume|claim/i.test(message) && message.includes('untolerated taint');
	const found = isOnlyTaints ? taints.find(({ taint }) => !tolerates(pod, taint)) : undefined;
	return found && taintObstacle(found);
}

function taintObstacle({ taint, names }: Tainted): Obstacle {
	const words = taintInWords(taint);
	const because = t('they do not tolerate the taint {0} of {1}', words, namesOf(names));
	if (/^node\.(?:cloudprovider|cilium|cluster)\.|agent-not-ready/.test(words)) {
		const text = t(
			'A controller removes this taint when the node is set up. Check that controller, and do not remove the taint by hand.',
		);
		const steps = (): Step[] => [
			manual(text, { calls: [onObject('describe', { kind: 'Node', name: names[0] ?? '' })] }),
		];
		return { because, steps, check: 'kubernetes/node-uninitialized' };
	}
	const text = t(
		'If the nodes are not reserved for other pods, remove the taint. Otherwise, add a toleration to the pods.',
	);
	return { because, steps: () => [manual(text, { calls: [kubectl('taint', 'nodes', ...names, `${words}-`)] })] };
}
