import { ExpectedError } from '../../base/errors.ts';
import { stateFolder } from '../../base/node/state-folder.ts';
import { canResume } from '../journal.ts';
import { findJournal, journalIds } from './journals.ts';

/**
 * Whether a plan can be resumed. An unreadable journal counts, so that the user learns about it. `finished` collects the IDs
 * of journals that the next call need not read.
 */
export async function hasUnfinishedPlan(finished: Set<string>, folder = stateFolder()): Promise<boolean> {
	for (const id of (await journalIds(folder)).filter(each => !finished.has(each)).reverse()) {
		try {
			const journal = await findJournal(folder, id);
			if (journal && canResume(journal)) {
				return true;
			}
			if (journal) {
				finished.add(id);
			}
		} catch (error) {
			if (error instanceof ExpectedError) {
				return true;
			}
			throw error;
		}
	}
	return false;
}
