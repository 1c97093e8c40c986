import { t } from '../../base/localize.ts';
import { shellCommand } from '../../base/shell/shell-command.ts';
import type { MemberDisk, UncommittedEntry } from '../../model/disk-facts.ts';
import { committedOf } from '../../storage/analysis/disk-comparison.ts';
import type { SnapshotOrigin } from '../../storage/analysis/snapshot-record.ts';
import type { Step } from '../plan.ts';
import { mayHaveLeader, type Assessment } from './assessment.ts';
import { copyMs } from './step-parts.ts';

/** Saves a verified snapshot of the cluster that a restore replaces, so that the restore can be undone. */
export function savePresentSteps(endpoint: string, path: string, about: SnapshotOrigin): Step[] {
	const repeatable = { canRepeat: true, timeoutMs: copyMs };
	return [
		{
			...repeatable,
			id: 'save-present',
			title: t('Save the database of {0}', about.member),
			action: { kind: 'etcd', endpoint, memberId: about.memberId, call: { name: 'snapshot', path } },
			needsOwnResult: true,
			command: shellCommand(['etcdctl', `--endpoints=${endpoint}`, 'snapshot', 'save', path]),
			doneWhen: { kind: 'file', question: 'snapshot-saved', path },
		},
		{
			...repeatable,
			id: 'verify-present',
			title: t('Verify the snapshot and add it to the catalog'),
			action: { kind: 'file', operation: 'verify-snapshot', path, about },
			command: shellCommand(['quorum', 'inspect', path, 'check']),
			postcheck: { kind: 'file', question: 'snapshot-verified', path },
		},
	];
}

/** The snapshot that `savePresentSteps` verify. */
export function findSaved(
	steps: readonly Step[],
): { readonly path: string; readonly about: SnapshotOrigin } | undefined {
	return steps.map(({ action }) => action).find(action => 'about' in action);
}

/**
 * How a restore on purpose can be undone. Without a leader, nothing is written, so the copy of the best database serves as the
 * snapshot. It is the first of `disks`, and lacks the `unapplied` writes.
 */
export function undoNotes(
	assessments: readonly Assessment[],
	saveSteps: readonly Step[],
	disks: readonly MemberDisk[],
	unapplied: readonly UncommittedEntry[],
): string[] {
	const saved = findSaved(saveSteps);
	if (mayHaveLeader(assessments)) {
		return [
			...(saved ? [t('The present state is saved first. To undo the restore, restore {0}.', saved.path)] : []),
			t(
				'If clients write before etcd is stopped, the plan ends there and replaces nothing. You then approve a new plan with the final losses. Leases and events of Kubernetes do not count.',
			),
		];
	}
	const [best] = disks;
	if (!best?.database) {
		return [];
	}
	const committed = Math.max(...disks.map(disk => committedOf(disk) ?? 0));
	if (
		best.isMixed ||
		best.damages.kept.some(({ part }) => part === 'database') ||
		unapplied.some(({ index }) => index <= committed)
	) {
		return [
			t('No snapshot can undo this restore, because no database has all writes. The old data stays on the hosts.'),
		];
	}
	return [
		t('The present state was copied to this machine. To undo the restore, restore {0}.', best.database.path),
		...(unapplied.length > 0
			? [t('That copy lacks the {0} {0|entry|entries} at the end of the possible data loss.', unapplied.length)]
			: []),
	];
}
