import { ThemeIcon, type TreeItem } from 'vscode';
import { findingNodes } from './finding-node.ts';
import { extentOf, gradeGroup, topGroups, type FindingGroup, type Grouping } from './finding-groups.ts';
import { severityIcon, treeItem } from './item.ts';
import type { TreeNode } from './tree-node.ts';
import { repairOfCause } from '../operations/finding-plans.ts';
import type { FindingsView } from '../findings/findings-view.ts';
import type { SessionRun } from '../session.ts';
import { needsNodes } from '../nodes/unresponsive.ts';

/** The top rows of the view. `ageOf` describes the age of a cluster's state. */
export function findingGroupNodes(
	runs: readonly SessionRun[],
	{ grouping, filter }: FindingsView,
	ageOf: (key: string) => string,
): TreeNode[] {
	return topGroups(runs, grouping, filter).map(group => new FindingGroupNode(group, grouping, ageOf(group.id)));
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
		return cause && found[0] && repairOfCause(found[0].run.source, cause);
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
			children: isOfOneCheck && (found.length > 3 || grade === 'info') ? 'closed' : 'open',
		});
	}

	/** Several findings of one check share a row, because their titles would look the same. */
	children(): TreeNode[] {
		const { id, found, groups, isOfOneCheck = false } = this.group;
		if (groups) {
			return groups.map(group => new FindingGroupNode(group, this.#grouping));
		}
		const look = { isBelowTitle: isOfOneCheck, isGraded: this.#grouping !== 'severity' };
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
			const label = alike[0]?.finding.title ?? check;
			return [new FindingGroupNode({ id: `${id}/${check}`, label, found: alike, isOfOneCheck: true }, this.#grouping)];
		});
	}
}
