import { formatDuration } from '../../base/duration.ts';
import { t } from '../../base/localize.ts';
import { standingOf, type Journal } from '../journal.ts';
import { clusterLabel } from '../plan.ts';
import { allJournals } from './plans.ts';

/**
 * The snapshots that plans have saved on nodes, newest first, with a heading. Empty if there is none. Only the journals are read,
 * so a file may be gone.
 */
export async function listNodeSnapshots(now: number, onUnreadable: (message: string) => void): Promise<string[]> {
	const journals = await allJournals(undefined, onUnreadable);
	const rows = journals.toReversed().flatMap(journal => rowsOf(journal, now));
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

function rowsOf(journal: Journal, now: number): string[] {
	const { plan, entries } = journal;
	return plan.steps.flatMap(step => {
		const { action } = step;
		const standing = standingOf(journal, step);
		if (action.kind !== 'etcd' || action.call.name !== 'snapshot-on-node' || standing === 'open') {
			return [];
		}
		const savedAt = entries.findLast(entry => 'step' in entry && entry.step === step.id)?.at ?? now;
		const columns = [
			clusterLabel(plan.cluster),
			t('{0} old', formatDuration(now - savedAt)),
			standing === 'done' ? t('not a backup yet') : t('saving did not finish'),
			`${action.call.node}:${action.call.hostPath}`,
		];
		return [columns.join('  ')];
	});
}
