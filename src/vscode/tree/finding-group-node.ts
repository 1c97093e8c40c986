import { ThemeIcon, type TreeItem } from 'vscode';
import { t } from '../../base/localize.ts';
import { labelProblem } from '../../report/page/problem-label.ts';
import { causeKey } from '../findings/finding-place.ts';
import { FindingNode, findingNodes } from './finding-node.ts';
import { extentOf, gradeGroup, topGroups, type FindingGroup, type Found, type Grouping } from './finding-groups.ts';
import { severityIcon, treeItem } from './item.ts';
import type { TreeNode } from './tree-node.ts';
import { findFixAction } from '../findings/fix-action.ts';
import type { FindingsView } from '../findings/findings-view.ts';
import type { SessionRun } from '../session.ts';
import { needsNodes } from '../nodes/unresponsive.ts';

/** The top rows of the view. `ageOf` describes the age of a cluster's state. */
export function findingGroupNodes(
	runs: readonly SessionRun[],
	{ grouping, filter }: FindingsView,
	ageOf: (key: string) => string,
): TreeNode[] {
	return topGroups(runs, grouping, filter).map(group => createNode(group, grouping, ageOf(group.id)));
}

function createNode(group: FindingGroup, grouping: Grouping, age = ''): TreeNode {
	const node = new FindingGroupNode(group, grouping, age);
	const [only, ...others] = group.found;
	return group.cause && only && others.length === 0 ? new SingleCauseNode(node, only) : node;
}

/** A cause with one finding has no child, and so takes the menu of that finding. */
class SingleCauseNode extends FindingNode {
	readonly ofCause: FindingGroupNode;
	readonly key: string;

	constructor(ofCause: FindingGroupNode, { run, finding }: Found) {
		super(run, finding, ofCause.group.id);
		this.ofCause = ofCause;
		this.key = run.source.key;
	}

	override item(): TreeItem {
		const { contextValue, collapsibleState, description } = super.item();
		const item = this.ofCause.item();
		const menu = item.contextValue === 'findings.unresponsive' ? {} : { contextValue };
		return Object.assign(item, menu, { collapsibleState, description });
	}
}

export class FindingGroupNode implements TreeNode {
	readonly group: FindingGroup;
	readonly #grouping: Grouping;
	/** Of a cluster whose state is not live. */
	readonly age: string;

	constructor(group: FindingGroup, grouping: Grouping, age = '') {
		this.age = age;
		this.group = group;
		this.#grouping = grouping;
	}

	/** The cluster of a cause. */
	get key(): string | undefined {
		return this.group.found[0]?.run.source.key;
	}

	/** The plan for a cause. */
	get repair() {
		const { cause, found } = this.group;
		return cause && found[0] && findFixAction(found[0].run, cause);
	}

	item(): TreeItem {
		const { cause, found, groups, isOfOneCheck } = this.group;
		const grade = this.#grouping === 'severity' && !groups ? found[0]?.finding.severity : gradeGroup(this.group);
		const icon = severityIcon(grade);
		const isCluster = groups !== undefined || (this.#grouping === 'cluster' && !isOfOneCheck);
		const isUnresponsive = cause && found.some(({ run, finding }) => needsNodes(run, [finding]));
		return treeItem({
			id: `${this.#grouping}/${this.group.id}`,
			label: this.group.label,
			description: [extentOf(this.group), this.age].filter(part => part !== '').join(', '),
			...(cause && { tooltip: [cause.because, ...cause.evidence, `→ ${cause.action}`].join('\n\n') }),
			icon: isCluster ? new ThemeIcon('server', icon.color) : icon,
			contextValue: this.repair ? 'findings.fixable' : isUnresponsive ? 'findings.unresponsive' : 'findings',
			...(cause && {
				command: {
					command: 'quorum.showFinding',
					title: t('Show'),
					arguments: [{ cluster: this.key, findingKey: causeKey(cause) }],
				},
			}),
			children: cause || (isOfOneCheck && (found.length > 3 || grade === 'info')) ? 'closed' : 'open',
		});
	}

	/** Several findings of one check share a row, because their titles would look the same. */
	children(): TreeNode[] {
		const { id, found, groups, isOfOneCheck = false } = this.group;
		if (groups) {
			return groups.map(group => createNode(group, this.#grouping));
		}
		const look = { isBelowTitle: isOfOneCheck, isGraded: this.#grouping !== 'severity', isNamed: true };
		return [...Map.groupBy(found, ({ finding }) => finding.check)].flatMap(([check, alike]): TreeNode[] => {
			if (alike.length === 1 || isOfOneCheck || this.#grouping === 'check') {
				return [...Map.groupBy(alike, ({ run }) => run)].flatMap(([run, own]) =>
					findingNodes(
						run,
						own.map(({ finding }) => finding),
						`${this.#grouping}/${id}/${run.source.key}`,
						look,
					),
				);
			}
			const label = labelProblem({
				title: alike[0]?.finding.title ?? check,
				findings: alike.map(({ finding }) => finding),
			});
			return [new FindingGroupNode({ id: `${id}/${check}`, label, found: alike, isOfOneCheck: true }, this.#grouping)];
		});
	}
}
