import { t } from '../../base/localize.ts';
import { check } from '../../engine/check.ts';
import { judgeSqliteFiles, type SqliteJudgment } from '../analysis/sqlite.ts';

export const judgeCompaction: SqliteJudgment<'revisions'> = ({ revision = 0, compactRevision }, name, params) => {
	if (compactRevision === undefined || revision - Math.max(0, compactRevision) < params.revisions) {
		return undefined;
	}
	return compactRevision < 0
		? t('{0} is at revision {1}, and was never compacted.', name, revision)
		: t(
				'{0} is at revision {1}, but is compacted only up to {2}: {3} {3|revision|revisions} behind.',
				...[name, revision, compactRevision, revision - compactRevision],
			);
};

/** K3s compacts every 5 minutes, in batches with a time limit. If they fail, state.db grows, which makes the next ones slower. */
export default check({
	id: 'disk/sqlite-compaction-behind',
	title: 'Compaction of the SQLite database is behind',
	remedy:
		'Look for "Compact failed" in the log. Stop the service of K3s, and copy server/db and server/token to a safe place. Before you start it again, upgrade K3s, put server/db on a faster disk, or set `cluster-init: true`, which permanently moves the data to etcd. `quorum history PATH` shows who writes most.',
	severity: 'warning',
	needs: ['disks'],
	params: {
		revisions: {
			default: 100_000,
			unit: 'count',
			description: 'Revisions since the last compaction',
			source: 'Quorum default: more than 150 writes per second in the 10 minutes that K3s keeps',
		},
	},
	run: ({ disks }, params) => judgeSqliteFiles(disks, params, judgeCompaction),
});
