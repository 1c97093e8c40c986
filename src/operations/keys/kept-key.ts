import * as v from 'valibot';
import { text, type Infer } from '../../base/schema.ts';
import type { StoredFormat } from '../../base/stored-format.ts';

const base64 = v.pipe(text, v.regex(/^[A-Za-z0-9+/]*={0,2}$/));

/** What a plan keeps of one key before it changes it. */
export type KeptKey = Infer<typeof keptKey>;
const keptKey = v.object({
	key: base64,
	/** Missing if the plan creates the key. */
	value: v.exactOptional(base64),
	/** In hexadecimal. */
	lease: v.exactOptional(v.pipe(text, v.regex(/^-?[0-9a-f]{1,16}$/))),
	/** The SHA-256 of the value that the plan writes. Missing if it deletes the key. */
	writtenHash: v.exactOptional(text),
});

/** One line of the file with the old values of a plan. The keys are in the order of etcd. */
export const keptKeyFormat: StoredFormat<KeptKey> = { version: 1, schema: keptKey };

/**
 * A key now, compared with its kept state. `restored`: it has that state. `changed`: a client has written or deleted it after
 * the plan. `expired`: its lease has ended, so it would be gone without the plan, too.
 */
export type KeyStanding = 'restorable' | 'restored' | 'changed' | 'expired';

/** A later change can be wanted, and a lock without its lease is never released. So only a forced undo writes those keys. */
export function isWrittenByUndo(standing: KeyStanding, isForced: boolean): boolean {
	return standing === 'restorable' || (isForced && standing !== 'restored');
}
