import { t } from '../../../base/localize.ts';
import { namesOf } from '../../../base/name-list.ts';
import { kubectl, manual, type Call, type Step } from '../../../model/action.ts';
import type { CheckId } from '../../../model/check-ids.ts';
import type { YamlPath } from '../../../model/finding.ts';
import { fieldOf, jsonEntriesOf, textOf, type Json, type KubeObject } from '../../../model/kubernetes.ts';
import { onObject } from '../../steps/object-steps.ts';
import { keyOf, type Lists } from '../lookup.ts';
import { labelsOf } from '../nodes.ts';
import { describeTerms, findClaims, findUntolerated, nodeTermsOf, required, type Oversized } from './node-fit.ts';

/** What keeps a pod off the nodes. Equal `because` means the same obstacle. */
export interface Obstacle {
	readonly because: string;
	readonly evidence?: readonly string[];
	readonly step: Step;
	/** The field of the pod spec that asks for it. */
	readonly field?: YamlPath;
	/** The check that reports it for each of these nodes. */
	readonly check?: CheckId;
	/** It can end when another pod ends. */
	readonly isPassing?: boolean;
}

const showNodes = kubectl('get', 'nodes', '--show-labels');
const showPods = ({ metadata }: KubeObject): Call =>
	kubectl(`--namespace=${metadata.namespace}`, 'get', 'pods', '--output=wide', '--show-labels');

/** The last filters of the scheduler, by its words. Source: Kubernetes, pkg/scheduler/framework/plugins */
export const lastFilters = [
	{
		words: /didn't match pod affinity rules/,
		because: () => t('no node has the pods that their pod affinity requires'),
		remedy: () => t('Start those pods, or correct the selector of the pod affinity.'),
		field: ['affinity', 'podAffinity'],
	},
	{
		words: /anti-affinity rules/,
		because: () => t('a pod anti-affinity rules out each available node'),
		remedy: () => t('Add nodes, run fewer replicas, or make the anti-affinity preferred instead of required.'),
		field: ['affinity', 'podAntiAffinity'],
	},
	{
		words: /topology spread constraints/,
		because: () => t('no available node satisfies their topology spread constraints'),
		remedy: () => t('Add nodes where there are too few, or set whenUnsatisfiable to ScheduleAnyway.'),
		field: ['topologySpreadConstraints'],
	},
	{
		words: /didn't have free ports/,
		because: () => t('their host port is in use on each available node'),
		remedy: () => t('Remove hostPort from the pods, use another port, or run fewer replicas.'),
		field: ['containers'],
	},
];

export function ofLastFilter(pod: KubeObject, { because, remedy, field }: (typeof lastFilters)[number]): Obstacle {
	return { because: because(), step: manual(remedy(), { calls: [showPods(pod)] }), field, isPassing: true };
}

/** A claim that is known has its own cause. */
export function ofUnknownClaims(lists: Lists, pod: KubeObject): Obstacle | undefined {
	const step = manual(t('Find out why it is not bound. Quorum can read the output of this command:'), {
		calls: [kubectl(`--namespace=${pod.metadata.namespace}`, 'get', 'pvc,pv,storageclasses,events', '--output=yaml')],
	});
	return findClaims(lists, pod).length > 0
		? undefined
		: { because: t('one of their claims is not bound'), step, field: ['volumes'], isPassing: true };
}

export function ofLabels(pod: KubeObject, nodes: readonly KubeObject[]): Obstacle {
	const selector = jsonEntriesOf(pod, 'spec', 'nodeSelector');
	const terms = describeTerms(fieldOf(pod, 'spec', 'affinity', 'nodeAffinity', required));
	const hasSelected = nodes.some(node => selector.every(([key, value]) => labelsOf(node)[key] === value));
	const isSelector = selector.length > 0 && !(hasSelected && terms.length > 0);
	const keys = isSelector ? selector.map(([key]) => key) : terms.map(term => term.split(' ')[0] ?? '');
	const evidence = [...new Set(nodes.length > 0 ? keys : [])].map(key => {
		const values = nodes.flatMap(node => labelsOf(node)[key] ?? []);
		return values.length > 0
			? t('The nodes have the label {0} with: {1}.', key, namesOf(values))
			: t('No node has the label {0}.', key);
	});
	return {
		because: isSelector
			? t('no available node has the labels {0}', selector.map(([key, value]) => `${key}=${String(value)}`).join(', '))
			: t('no available node matches their node affinity'),
		evidence: [
			...(isSelector || terms.length === 0 ? [] : [t('The affinity asks for: {0}.', terms.join('; '))]),
			...evidence,
		],
		step: manual(t('Label the nodes that should run them, or correct the pod templates.'), { calls: [showNodes] }),
		field: isSelector ? ['nodeSelector'] : ['affinity', 'nodeAffinity'],
	};
}

export function ofCordon(names: readonly string[]): Obstacle {
	const several = names.length > 0 ? t('the nodes {0} are cordoned', namesOf(names)) : t('all nodes are cordoned');
	const calls = [names.length > 0 ? kubectl('uncordon', ...names) : kubectl('uncordon', { variable: 'NODE' })];
	return {
		because: names.length === 1 ? t('node {0} is cordoned', namesOf(names)) : several,
		step: manual(t('If their maintenance is finished, let the nodes accept pods again.'), { calls }),
		check: 'kubernetes/node-cordoned',
	};
}

export function ofResources(lacking: string[], oversized: Oversized | undefined): Obstacle {
	const { resource = '', largest } = oversized ?? {};
	const size = textOf(largest, 'status', 'allocatable', resource) ?? '';
	const text = largest
		? t('Add a larger node, or lower the requests of the pods. This shows what each node has:')
		: t(
				'Add a node, scale down other workloads, or lower the requests of the pods. This shows what is requested on each node:',
			);
	return {
		because: lacking.includes('pods')
			? t('the nodes have reached their limit of pods')
			: t('no node has enough free {0}', namesOf(lacking.sort())),
		evidence: largest
			? [
					t(
						'One pod requests more {0} than the largest node, {1}, has in all ({2}).',
						resource,
						largest.metadata.name,
						size,
					),
				]
			: [],
		step: manual(text, { calls: [kubectl('describe', 'nodes')] }),
		field: ['containers', 0, 'resources', 'requests'],
		check: 'kubernetes/node-full',
		isPassing: !largest,
	};
}

export function ofVolumes(volumes: readonly KubeObject[]): Obstacle {
	const text = t(
		'Provide a node where the volume is, and let the pods run there. Do not delete the claim: it has their data.',
	);
	return {
		because: t('no available node matches the node affinity of their volume'),
		evidence: volumes.map(each => t('{0} asks for: {1}.', keyOf(each), describeTerms(nodeTermsOf(each)).join('; '))),
		step: manual(text, { calls: [...volumes.map(each => onObject('describe', each)), showNodes] }),
		field: ['volumes'],
	};
}

/** The taint of the most nodes. Those for a condition of a node have their own causes. */
export function ofTaints(pod: KubeObject, nodes: readonly KubeObject[], message: string): Obstacle | undefined {
	const isOwn = (key: string | undefined): boolean => !key?.startsWith('node.kubernetes.io/');
	const all = nodes.flatMap(node => findUntolerated(pod, node).map(taint => ({ taint, name: node.metadata.name })));
	const isRole = (words: string): boolean => words.startsWith('node-role.kubernetes.io/');
	const [[words, own] = []] = [...Map.groupBy(all, ({ taint }) => taintInWords(taint))]
		.filter(([each]) => isOwn(each))
		.sort(([a, ofA], [b, ofB]) => Number(isRole(a)) - Number(isRole(b)) || ofB.length - ofA.length);
	const [field, names] = [['tolerations'], own?.map(({ name }) => name) ?? []];
	if (words === undefined) {
		const named = [...message.matchAll(/untolerated taint \{([^}]{1,400})\}/g)].map(([, each = '']) => each);
		const taint = nodes.length === 0 ? named.find(each => isOwn(each) && !isRole(each)) : undefined;
		const step = manual(t('If the nodes are meant for these pods, add a toleration to the pods.'));
		return taint
			? { because: t('they do not tolerate the taint {0}', taint.replace(/: $/, '').replace(': ', '=')), step, field }
			: undefined;
	}
	const because = t('they do not tolerate the taint {0} of {1}', words, namesOf(names));
	if (/^node\.(?:cloudprovider|cilium|cluster)\.|agent-not-ready/.test(words)) {
		const text = t(
			'A controller removes this taint when the node is set up. Check that controller, and do not remove the taint by hand.',
		);
		const step = manual(text, { calls: [onObject('describe', { kind: 'Node', name: names[0] ?? '' })] });
		return { because, step, check: 'kubernetes/node-uninitialized' };
	}
	if (isRole(words)) {
		const text = t('Add a worker node. Add a toleration only to pods that may compete with the control plane.');
		return all.every(({ taint }) => isOwn(textOf(taint, 'key'))) ? { because, step: manual(text), field } : undefined;
	}
	const text = t(
		'If the nodes are not reserved for other pods, remove the taint. Otherwise, add a toleration to the pods.',
	);
	return { because, step: manual(text, { calls: [kubectl('taint', 'nodes', ...names, `${words}-`)] }), field };
}

function taintInWords(taint: Json): string {
	const value = textOf(taint, 'value');
	return `${textOf(taint, 'key')}${value ? `=${value}` : ''}:${textOf(taint, 'effect')}`;
}
