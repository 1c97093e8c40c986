import { t } from '../../base/localize.ts';
import { memoize } from '../../base/memoize.ts';
import { isReady, kubeletVersionOf, labelsOf } from '../../kubernetes/analysis/nodes.ts';
import { findPodsOnNode } from '../../kubernetes/analysis/pods.ts';
import { isFinished } from '../../kubernetes/analysis/recovery.ts';
import type { Finding } from '../../model/finding.ts';
import {
	conditionOf,
	fieldOf,
	itemsOf,
	referenceOf,
	textOf,
	type KubeObject,
	type Listing,
} from '../../model/kubernetes.ts';
import { makeLocalPodRow, markPod } from './pod-rows.ts';
import {
	compareMarks,
	decideMark,
	findWorstMark,
	joinWords,
	makeNoteRow,
	pageRows,
	type Mark,
	type Row,
} from './rows.ts';
import { findProblems, makeGapRow, type Seen } from './seen.ts';

const rolePrefix = 'node-role.kubernetes.io/';

interface JudgedNode {
	readonly node: KubeObject;
	readonly problems: readonly Finding[];
	readonly mark: Mark;
}

/** All nodes, the failing ones first. */
export function makeNodeSection(seen: Seen): Row | undefined {
	const section = { id: 'nodes', label: t('Nodes') };
	const { nodes } = seen.facts;
	if (!nodes || nodes.objects.length === 0) {
		return makeGapRow(section, seen, 'nodes');
	}
	const judged = sortByName(nodes)
		.map((node): JudgedNode => {
			const problems = findProblems(seen, node);
			return { node, problems, mark: decideMark(problems, isReady(node)) };
		})
		.sort((a, b) => Number(isReady(a.node)) - Number(isReady(b.node)) || compareMarks(a.mark, b.mark));
	const ready = judged.filter(({ node }) => isReady(node));
	const warned = ready.filter(({ mark }) => mark !== 'healthy').length;
	return {
		...section,
		description: joinWords(`${ready.length}/${judged.length}`, warned > 0 && t('{0} with problems', warned)),
		mark: findWorstMark(judged.map(({ mark }) => mark)),
		children: () => pageRows(judged, each => makeNodeRow(each, seen)),
	};
}

/** While the API server is down, the names and addresses of the nodes are needed to log in. Their state is not known. */
export function makeLastNodeSection(nodes: Listing, seenAt: string): Row {
	const makeRow = (node: KubeObject): Row => {
		const address = itemsOf(node, 'status', 'addresses').find(each => textOf(each, 'type') === 'InternalIP');
		return {
			id: node.metadata.name,
			label: node.metadata.name,
			description: joinWords(textOf(address, 'address'), ...listRoles(node), !isReady(node) && t('was not ready')),
			mark: 'unknown',
			object: referenceOf(node),
		};
	};
	return {
		id: 'nodes',
		label: t('Nodes'),
		description: t('last seen {0}', seenAt),
		mark: 'unknown',
		children: () => pageRows(sortByName(nodes), makeRow),
	};
}

const collator = new Intl.Collator('en', { numeric: true });
const sortByName = memoize(({ objects }: Listing) =>
	objects.toSorted((a, b) => collator.compare(a.metadata.name, b.metadata.name)),
);

function makeNodeRow({ node, problems, mark }: JudgedNode, seen: Seen): Row {
	const { name } = node.metadata;
	const reason = describeFailure(node, problems);
	const pods = findPodsOnNode(seen.facts.pods?.objects ?? [], name);
	return {
		id: name,
		label: name,
		description: joinWords(
			reason ?? problems[0]?.title ?? t('ready'),
			fieldOf(node, 'spec', 'unschedulable') === true && t('cordoned'),
			...listRoles(node),
			kubeletVersionOf(node),
		),
		mark,
		details: problems.map(({ message }) => message),
		object: referenceOf(node),
		findings: problems,
		children: pods.length > 0 ? () => listPodRows(pods, seen) : undefined,
	};
}

function listRoles(node: KubeObject): string[] {
	return Object.keys(labelsOf(node)).flatMap(label =>
		label.startsWith(rolePrefix) ? label.slice(rolePrefix.length) : [],
	);
}

/** The failing ones first. Pods that have ended use nothing on their node. */
function listPodRows(pods: readonly KubeObject[], seen: Seen): Row[] {
	const sorted = pods
		.filter(pod => !isFinished(pod) || findProblems(seen, pod).length > 0)
		.map(pod => ({ pod, mark: markPod(pod, seen) }))
		.sort((a, b) => compareMarks(a.mark, b.mark) || collator.compare(a.pod.metadata.name, b.pod.metadata.name));
	const rows = pageRows(sorted, ({ pod }) => makeLocalPodRow(pod, seen));
	return seen.gaps.pods === undefined ? rows : [...rows, makeNoteRow('pods', seen.gaps.pods)];
}

/** Undefined for a ready node, unless a check reports one of its conditions, such as DiskPressure. */
function describeFailure(node: KubeObject, problems: readonly Finding[]): string | undefined {
	if (conditionOf(node, 'Ready')?.status === 'Unknown') {
		return t('not reporting');
	}
	const types = problems.map(({ data }) => data?.['condition']).filter(type => typeof type === 'string');
	return isReady(node)
		? types.find(type => conditionOf(node, type)?.status === 'True' && type !== 'Ready')
		: 'NotReady';
}
