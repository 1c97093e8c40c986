import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { assertQuorum, leaderOf, liveVoters, type ClusterState } from '../cluster-state.ts';
import { etcdctl, longTimeout } from '../etcdctl.ts';
import type { Plan, Step } from '../plan.ts';
import { healthy, clusterCondition, planFor } from './parts.ts';

/** Compacts up to the given revision, by default the newest. */
export function compactPlan(state: ClusterState, wanted?: number): Plan {
	assertQuorum(state);
	const newest = newestRevision(state);
	const revision = wanted ?? newest;
	// An empty cluster is at revision 1, which cannot be compacted.
	if (newest < 2) {
		throw new ExpectedError(t('Nothing to compact: the latest revision is {0}.', newest));
	}
	if (!Number.isSafeInteger(revision) || revision < 2 || revision > newest) {
		throw new ExpectedError(
			t('Cannot compact to revision {0}. Use a revision from 2 to {1} (the latest).', revision, newest),
		);
	}
	return planFor(state, 'compact', {
		title: t('Compact to revision {0}', revision),
		notes: [...compactionNotes(revision, newest), ...notesWithoutDefragmentation()],
		steps: [compactStep(state, revision)],
		losses: [compactionLoss(revision)],
	});
}

export function newestRevision(state: ClusterState): number {
	return Math.max(0, ...liveVoters(state).map(({ status }) => status.revision));
}

export function compactionNotes(revision: number, newest: number): string[] {
	return [
		t('The latest revision is {0}. The current value of every key is kept, regardless of its revision.', newest),
		t(
			'Watches and lists that continue from a revision below {0} fail and must restart, including Kubernetes informers.',
			revision,
		),
	];
}

/** A plan that frees space also defragments, and needs neither of these. */
function notesWithoutDefragmentation(): string[] {
	return [
		t('The database file does not shrink: the space becomes free inside the file. Defragment to shrink the file.'),
		t(
			'kube-apiserver compacts automatically every five minutes, to the revision that was the latest five minutes earlier.',
		),
	];
}

export function compactionLoss(revision: number): string {
	return t('Older values and deleted keys below revision {0} are permanently lost.', revision);
}

export function compactStep(state: ClusterState, revision: number): Step {
	const endpoint = (leaderOf(state) ?? liveVoters(state)[0])?.endpoint ?? '';
	return {
		id: 'compact',
		title: t('Compact to revision {0}', revision),
		action: { kind: 'etcd', endpoint, call: { name: 'compact', revision, physical: true } },
		command: etcdctl(state, endpoint, 'compact', String(revision), '--physical', longTimeout),
		doneWhen: clusterCondition(state, { name: 'compacted', revision }),
		precheck: healthy(state),
		postcheck: clusterCondition(state, { name: 'compacted', revision }),
		undo: t('Cannot be undone, except by restoring an earlier snapshot.'),
		canRepeat: false,
		// A physical compaction waits until old revisions are removed from the database.
		timeoutMs: 600_000,
	};
}
