import { t } from '../../base/localize.ts';
import { formatRoughly } from '../../base/rough-duration.ts';
import type { SnapshotOnNode } from '../../model/snapshot-on-node.ts';
import { standingOf, type Journal } from '../journal.ts';
import { removalId } from '../maintenance/download-steps.ts';
import { clusterLabel } from '../plan.ts';
import { allJournals } from './plans.ts';

/**
 * The snapshots that plans have saved on nodes, newest first, with a heading. Empty if there is none. Only the journals are read,
 * so a file may be gone.
 */
export async function listNodeSnapshots(now: number, onUnreadable: (message: string) => void): Promise<string[]> {
	const rows = (await readNodeSnapshots(onUnreadable)).map(snapshot => toRow(snapshot, now));
	if (rows.length === 0) {
		return [];
	}
	return [
		t('Plans saved these snapshots on nodes. Quorum has not checked whether they are still there.'),
		...rows,
		t(
			'Such a file is not a backup, and takes space from etcd. Move it to another machine, and verify it there with `quorum inspect FILE check`.',
		),
	];
}

function toRow({ label, savedAt, isComplete, node, hostPath }: Saved, now: number): string {
	return [
		label,
		t('{0} old', formatRoughly(now - savedAt)),
		isComplete ? t('not a backup yet') : t('saving did not finish'),
		`${node}:${hostPath}`,
	].join('  ');
}

type Saved = SnapshotOnNode & { readonly label: string };

/** Those of all clusters, newest first. */
export async function readNodeSnapshots(onUnreadable: (message: string) => void): Promise<Saved[]> {
	const journals = await allJournals(undefined, onUnreadable);
	return journals.toReversed().flatMap(snapshotsOf);
}

function snapshotsOf(journal: Journal): Saved[] {
	const { plan, entries } = journal;
	if (plan.steps.some(step => step.id === removalId && standingOf(journal, step) === 'done')) {
		return [];
	}
	return plan.steps.flatMap(step => {
		const { action } = step;
		const standing = standingOf(journal, step);
		if (action.kind !== 'etcd' || action.call.name !== 'snapshot-on-node' || standing === 'open') {
			return [];
		}
		return {
			label: clusterLabel(plan.cluster),
			cluster: plan.cluster.identity,
			urls: plan.cluster.urls ?? [],
			node: action.call.node,
			hostPath: action.call.hostPath,
			savedAt: entries.findLast(entry => 'step' in entry && entry.step === step.id)?.at ?? plan.createdAt,
			isComplete: standing === 'done',
		};
	});
}
