import { ThemeColor, ThemeIcon, type TreeItem } from 'vscode';
import type { Row } from '../../app/browse/rows.ts';
import { isClusterApiCluster } from '../../kubernetes/cluster-api/objects.ts';
import { isBackupKey } from '../backups/backups.ts';
import { keyOfSet } from './stateful-set-key.ts';
import { ActionNode } from '../tree/action-node.ts';
import { severityIcon, treeItem } from '../tree/item.ts';
import type { ContextValue } from '../tree/context-values.ts';
import type { TreeNode } from '../tree/tree-node.ts';

/** One row below a cluster: an object, a flag, or a group of events. A click shows the object. */
export class RowNode implements TreeNode {
	readonly #cluster: string;
	readonly #section: string;
	readonly #row: Row;
	/** Only a state that is known to be current is green. */
	readonly #isCurrent: boolean;

	constructor(cluster: string, section: string, row: Row, isCurrent: boolean) {
		this.#cluster = cluster;
		this.#section = section;
		this.#row = row;
		this.#isCurrent = isCurrent;
	}

	item(): TreeItem {
		const { id, label, description, tooltip, object, children } = this.#row;
		return treeItem({
			id: `${this.#cluster}/${this.#section}/${id}`,
			label,
			description,
			icon: this.#icon(),
			...(tooltip !== undefined && { tooltip: `${label}: ${description}\n${tooltip}` }),
			contextValue: this.#contextValue(),
			...(object && {
				command: { command: 'quorum.showObject', title: label, arguments: [this.#cluster, object] },
			}),
			children: children.length > 0 ? 'closed' : 'none',
		});
	}

	children(): TreeNode[] {
		return this.#row.children.map(child => {
			const key = child.diagnoses && keyOfSet({ ...child.diagnoses, context: this.#cluster });
			return key === undefined
				? new RowNode(this.#cluster, this.#section, child, this.#isCurrent)
				: new ActionNode(`${this.#cluster}/${child.id}`, child.label, 'play', 'quorum.diagnoseEtcd', [key]);
		});
	}

	/** Arguments for the commands of its menu. */
	get target(): readonly [cluster: string, object: Row['object']] {
		return [this.#cluster, this.#row.object];
	}

	#contextValue(): ContextValue {
		const { object } = this.#row;
		return object === undefined
			? 'kubeRow'
			: isBackupKey(this.#cluster)
				? 'kubeObject.backup'
				: isClusterApiCluster(object)
					? 'kubeObject.cluster'
					: 'kubeObject';
	}

	#icon(): ThemeIcon {
		const { severity, isUnknown, object } = this.#row;
		if (isUnknown) {
			return new ThemeIcon('question', new ThemeColor('list.warningForeground'));
		}
		if (severity !== undefined || (object && this.#isCurrent)) {
			return severityIcon(severity);
		}
		return new ThemeIcon(object ? 'circle-large-outline' : 'symbol-property');
	}
}
