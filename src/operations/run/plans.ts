import { findJournal, journalIds, readJournal } from './journals.ts';
import { readCatalogue, type Catalogued } from '../../storage/node/snapshot-catalogue.ts';
import { stateFolder } from '../../base/node/state-folder.ts';
import { allReadable, type OnUnreadable } from '../../base/stored-format.ts';
import type { Journal } from '../journal.ts';

export type { Catalogued };

export async function allJournals(folder = stateFolder(), onUnreadable?: OnUnreadable): Promise<Journal[]> {
	const ids = await journalIds(folder);
	return allReadable(
		ids.map(id => findJournal(folder, id)),
		onUnreadable,
	);
}

export function journalOf(id: string, folder = stateFolder()): Promise<Journal> {
	return readJournal(folder, id);
}

export function allSnapshots(folder = stateFolder(), onUnreadable?: OnUnreadable): Promise<Catalogued[]> {
	return readCatalogue(folder, onUnreadable);
}
