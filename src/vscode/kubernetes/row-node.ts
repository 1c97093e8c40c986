import { ThemeIcon, type TreeItem } from 'vscode';
import { listChildren, type Row } from '../../app/browse/rows.ts';
import { messageOf } from '../../base/errors.ts';
import type { Log } from '../log.ts';
import { objectActions, type ObjectRow } from '../objects/object-row.ts';
import type { SessionRun } from '../session.ts';
import type { ContextValue } from '../tree/context-values.ts';
import { findingNodes } from '../tree/finding-node.ts';
import { markIcon, treeItem } from '../tree/item.ts';
import { noteNode } from '../tree/note-node.ts';
import type { TreeNode } from '../tree/tree-node.ts';
import { keyOfSet } from './stateful-set-key.ts';

/** What all rows of a cluster share. */
export interface RowPlace {
	/** The key of the cluster. */
	readonly cluster: string;
	/** Only a state that is known to be current is green. */
	readonly isCurrent: boolean;
	/** The run that has the findings of the rows. */
	readonly run?: SessionRun | undefined;
	readonly log: Log;
	/** Adds to a row what only a running cluster can tell. */
	readonly extend?: (row: Row) => Row;
	/** The children of a row that has `load`. */
	readonly load?: (id: string, row: Row) => Promise<readonly Row[]> | undefined;
}

/** A row directly below a cluster. */
export interface Section {
	readonly menu?: ContextValue;
	/** Nodes before its findings and children. */
	readonly first?: readonly TreeNode[];
}

/** One row below a cluster: a section, a group, an object or a flag. */
export class RowNode implements TreeNode, ObjectRow {
	readonly place: RowPlace;
	readonly row: Row;
	readonly section: Section | undefined;
	readonly #id: string;

	constructor(place: RowPlace, parentId: string, row: Row, section?: Section) {
		this.place = place;
		this.row = place.extend?.(row) ?? row;
		this.section = section;
		this.#id = `${parentId}/${encodeURIComponent(row.id.toWellFormed())}`;
	}

	get target(): ObjectRow['target'] {
		return [this.place.cluster, this.row.object];
	}

	/** The cluster that the commands of a section or of a StatefulSet work on. */
	get key(): string | undefined {
		const { cluster: context } = this.place;
		return this.row.diagnoses ? keyOfSet({ ...this.row.diagnoses, context }) : this.section && context;
	}

	item(): TreeItem {
		const { label, description, details = [], mark, icon, object, ownsPods, diagnoses, isOpen, log } = this.row;
		const { cluster, isCurrent } = this.place;
		const menu = this.section ? (this.section.menu ?? 'kubeSection') : diagnoses ? 'kubeRow.etcdSet' : 'kubeRow';
		return treeItem({
			id: this.#id,
			label,
			description,
			icon: mark ? markIcon(mark === 'healthy' && !isCurrent ? 'old' : mark) : new ThemeIcon(icon ?? 'dash'),
			tooltip: [description ? `${label} – ${description}` : label, ...details.slice(0, maxDetails)].join('\n'),
			...(object ? objectActions(cluster, object, ownsPods) : { contextValue: menu }),
			...(log !== undefined && { command: { command: 'quorum.showLogs', title: label, arguments: [cluster, log] } }),
			children: !this.#hasChildren() ? 'none' : isOpen ? 'open' : 'closed',
		});
	}

	async children(): Promise<TreeNode[]> {
		const { place, row } = this;
		try {
			const rows = [...((await place.load?.(this.#id, row)) ?? []), ...listChildren(row)];
			return [
				...(this.section?.first ?? []),
				...findingNodes(place.run, row.findings ?? [], this.#id),
				...rows.map(child => new RowNode(place, this.#id, child)),
			];
		} catch (error) {
			place.log.failure(error);
			return [noteNode(this.#id, messageOf(error), 'error')];
		}
	}

	#hasChildren(): boolean {
		const { children, findings, load } = this.row;
		const lists = [children, findings, this.section?.first];
		return load !== undefined || lists.some(list => typeof list === 'function' || (list?.length ?? 0) > 0);
	}
}

const maxDetails = 12;
