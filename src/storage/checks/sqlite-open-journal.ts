import { check } from '../../engine/check.ts';
import { diskSubject } from '../analysis/disks.ts';
import { describeOpenJournal, withSqlite } from '../analysis/sqlite.ts';

/** Without a WAL, SQLite changes state.db before the commit, and keeps the old pages in state.db-journal. Quorum does not put them back. */
export default check({
	id: 'disk/sqlite-open-journal',
	title: 'SQLite database has an open transaction',
	remedy:
		'Do not delete the journal. Copy both files while K3s is stopped, and run `sqlite3 COPY "PRAGMA quick_check"`, which rolls the transaction back. Then use that copy.',
	severity: 'warning',
	needs: ['disks'],
	*run({ disks }) {
		for (const disk of (yield* withSqlite(disks)).filter(({ sqlite }) => sqlite.hasOpenJournal)) {
			yield { message: describeOpenJournal(disk.sqlite.path), subject: diskSubject(disk) };
		}
	},
});
