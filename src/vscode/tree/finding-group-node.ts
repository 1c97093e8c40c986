import { ThemeIcon, type TreeItem } from 'vscode';
import { t } from '../../base/localize.ts';
import { FindingNode } from './finding-node.ts';
import { extentOf, type FindingGroup, type Grouping } from './finding-groups.ts';
import { severityIcon, treeItem } from './item.ts';
import type { TreeNode } from './tree-node.ts';
import { repairOfCause } from '../operations/finding-plans.ts';

export class FindingGroupNode implements TreeNode {
	readonly #group: FindingGroup;
	readonly #grouping: Grouping;
	readonly #namesCluster: boolean;

	constructor(group: FindingGroup, grouping: Grouping, namesCluster: boolean) {
		this.#group = group;
		this.#grouping = grouping;
		this.#namesCluster = namesCluster;
	}

	/** The plan for a cause. */
	get repair() {
		const { cause, found } = this.#group;
		return cause && found[0] && repairOfCause(found[0].run.source, cause);
	}

	item(): TreeItem {
		const { cause, found, isOfOneCheck } = this.#group;
		return treeItem({
			id: `${this.#grouping}/${this.#group.id}`,
			label: this.#group.label,
			description: extentOf(this.#group, this.#namesCluster),
			...(cause && { tooltip: [cause.because, ...cause.evidence, `→ ${cause.action}`].join('\n\n') }),
			icon:
				this.#grouping === 'cluster' && !isOfOneCheck
					? new ThemeIcon('server')
					: severityIcon(found[0]?.finding.severity),
			contextValue: this.repair ? 'findings.fixable' : 'findings',
			children: isOfOneCheck && (found.length > 3 || found[0]?.finding.severity === 'info') ? 'closed' : 'open',
		});
	}

	/** Several findings of one check share a row, because their titles would look the same. */
	children(): TreeNode[] {
		const { id, found, isOfOneCheck = false } = this.#group;
		const look = { namesCluster: this.#namesCluster, isBelowTitle: isOfOneCheck };
		return [...Map.groupBy(found, ({ finding }) => finding.check)].flatMap(([check, alike]): TreeNode[] => {
			if (alike.length === 1 || isOfOneCheck || this.#grouping === 'check') {
				return alike.map(
					({ run, finding }, index) => new FindingNode(run, finding, `${this.#grouping}/${id}/${check}/${index}`, look),
				);
			}
			const label = t(alike[0]?.run.titles.get(check) ?? check);
			return [
				new FindingGroupNode(
					{ id: `${id}/${check}`, label, found: alike, isOfOneCheck: true },
					this.#grouping,
					this.#namesCluster,
				),
			];
		});
	}
}
