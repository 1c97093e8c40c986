import { t } from '../../base/localize.ts';
import type { MemberDisk, SqliteDatabase } from '../../model/disk-facts.ts';
import type { Outcome } from '../../model/finding.ts';
import { diskSubject } from './disks.ts';

export type SqliteDisk = MemberDisk & Required<Pick<MemberDisk, 'sqlite'>>;

export function* withSqlite(disks: readonly MemberDisk[]): Generator<Outcome, SqliteDisk[]> {
	const seen = disks.filter((disk): disk is SqliteDisk => disk.sqlite !== undefined);
	if (seen.length === 0) {
		yield { notApplicable: t('No SQLite database found.') };
	}
	return seen;
}

/** What is wrong with a database, for files and hosts alike. `name` is how the message refers to it. */
export type SqliteJudgment<P extends string> = (
	database: SqliteDatabase,
	name: string,
	params: Readonly<Record<P, number>>,
) => string | undefined;

export function* judgeSqliteFiles<P extends string>(
	disks: readonly MemberDisk[],
	params: Readonly<Record<P, number>>,
	judge: SqliteJudgment<P>,
): Generator<Outcome> {
	for (const disk of yield* withSqlite(disks)) {
		const message = judge(disk.sqlite, disk.sqlite.path, params);
		if (message !== undefined) {
			yield { message, subject: diskSubject(disk) };
		}
	}
}

export function describeMissingWal(path: string): string {
	return t(
		'{0} was read without its WAL. Unless K3s had stopped when it was copied, the newest changes can be missing.',
		path,
	);
}

export function describeOpenJournal(path: string): string {
	return t('{0}-journal has an open transaction, so {0} can show changes that were never committed.', path);
}
