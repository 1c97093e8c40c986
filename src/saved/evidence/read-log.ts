import type { LogDigest } from '../../model/log-facts.ts';
import type { SavedLog } from '../saved.ts';

/** A log of saved output, with its summary. */
export interface ReadLog {
	readonly source: SavedLog;
	readonly digest: LogDigest;
	/** A folder or an archive has it. Otherwise a person has named or pasted it. */
	readonly isFound: boolean;
}
