import { t } from '../../base/localize.ts';
import { memoize } from '../../base/memoize.ts';
import { isReady, kubeletVersionOf, labelsOf } from '../../kubernetes/analysis/nodes.ts';
import type { Finding } from '../../model/finding.ts';
import { conditionOf, fieldOf, referenceOf, type KubeObject, type Listing } from '../../model/kubernetes.ts';
import { compareMarks, decideMark, findWorstMark, joinWords, pageRows, type Mark, type Row } from './rows.ts';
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
		children: () => pageRows(judged, makeNodeRow),
	};
}

const collator = new Intl.Collator('en', { numeric: true });
const sortByName = memoize(({ objects }: Listing) =>
	objects.toSorted((a, b) => collator.compare(a.metadata.name, b.metadata.name)),
);

function makeNodeRow({ node, problems, mark }: JudgedNode): Row {
	const { name } = node.metadata;
	const reason = describeFailure(node, problems);
	const roles = Object.keys(labelsOf(node)).filter(label => label.startsWith(rolePrefix));
	return {
		id: name,
		label: name,
		description: joinWords(
			reason ?? problems[0]?.title ?? t('ready'),
			fieldOf(node, 'spec', 'unschedulable') === true && t('cordoned'),
			...roles.map(label => label.slice(rolePrefix.length)),
			kubeletVersionOf(node),
		),
		mark,
		details: problems.map(({ message }) => message),
		object: referenceOf(node),
		findings: problems,
	};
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
