import { ExpectedError } from '../../base/errors.ts';
import { canResume, type Journal } from '../journal.ts';
import { findJournal, journalIds } from './journals.ts';

/**
 * The newest plan that can be resumed. An unreadable journal counts, so that the user learns about it. `finished` collects the IDs
 * of journals that the next call need not read.
 */
export async function findUnfinishedPlan(
	finished: Set<string>,
	folder: string,
): Promise<Journal | 'unreadable' | undefined> {
	for (const id of (await journalIds(folder)).filter(each => !finished.has(each)).reverse()) {
		try {
			const journal = await findJournal(folder, id);
			if (journal && canResume(journal)) {
				return journal;
			}
			if (journal) {
				finished.add(id);
			}
		} catch (error) {
			if (error instanceof ExpectedError) {
				return 'unreadable';
			}
			throw error;
		}
	}
	return undefined;
}
