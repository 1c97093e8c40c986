import type { TreeItem } from 'vscode';
import type { BundleCluster } from '../../app/browse/bundle-cluster.ts';
import { makeEtcdPodSection } from '../../app/browse/etcd-rows.ts';
import { makeLogSection } from '../../app/browse/log-rows.ts';
import { readSeen } from '../../app/browse/seen.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { RowNode } from '../kubernetes/row-node.ts';
import type { Sections } from '../kubernetes/sections.ts';
import { listMemberRows, makeEtcdSection } from '../members/member-look.ts';
import { treeItem } from '../tree/item.ts';
import { memberNodes } from '../tree/member-node.ts';
import { checksRows, healthIcon } from '../tree/state-rows.ts';
import type { ClusterRow, TreeNode } from '../tree/tree-node.ts';
import { dayAndTime } from '../ui/time.ts';
import { foundInWords } from '../ui/words-of.ts';

/** A support bundle between the live clusters, with the same sections below it, and its logs. */
export class BundleNode implements ClusterRow {
	readonly key: string;
	readonly isCluster = true;
	readonly sections: Sections;
	readonly #app: App;
	readonly #bundle: BundleCluster;

	constructor(app: App, bundle: BundleCluster, sections: Sections) {
		this.key = bundle.key;
		this.sections = sections;
		this.#app = app;
		this.#bundle = bundle;
	}

	item(): TreeItem {
		const { name, open } = this.#bundle;
		const state = this.#app.clusters.stateOf(this.key);
		const { isDiagnosing, run, health } = state;
		const found = isDiagnosing ? [t('diagnosing…')] : run ? [foundInWords(run.report)] : [];
		const description = [...found, describeCollection(this.#bundle)].join(', ');
		return treeItem({
			id: this.key,
			label: name,
			description,
			tooltip: [`${name}: ${description}`, ...(run ? [health.sentence] : []), open.path].join('\n'),
			icon: healthIcon(state, 'archive'),
			contextValue: run ? 'kubeBundle.diagnosed' : 'kubeBundle',
			children: 'closed',
		});
	}

	children(): TreeNode[] {
		const { key } = this;
		const { clusters, log } = this.#app;
		const state = clusters.stateOf(key);
		// The report says what the bundle lacks, so a gap needs no row.
		const seen = readSeen({ facts: state.facts, gaps: {} }, state.run?.report);
		const place = { cluster: key, isCurrent: false, run: state.run, log };
		const members = state.members.length > 0 ? listMemberRows(state) : [];
		const etcd = members.length > 0 ? makeEtcdSection(state, members) : makeEtcdPodSection(seen);
		const logs = makeLogSection(this.#bundle.open.saved.logs);
		return [
			...this.sections.list({
				seen,
				place,
				cluster: this.#bundle,
				etcd,
				members: memberNodes(key, state, members),
				row: this,
			}),
			...(logs ? [new RowNode(place, `${key}/section`, logs, {})] : []),
			...checksRows(this.#app, state),
		];
	}

	reasonToOpen(): object {
		return this.#bundle;
	}
}

export function describeCollection({ collectedAt }: BundleCluster): string {
	return collectedAt === undefined ? t('time of collection unknown') : t('collected {0}', dayAndTime(collectedAt));
}
