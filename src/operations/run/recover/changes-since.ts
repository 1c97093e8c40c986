import { ExpectedError } from '../../../base/errors.ts';
import { forFrontEnd } from '../../../base/front-end.ts';
import { t } from '../../../base/localize.ts';
import { finish } from '../../../base/node/yielding.ts';
import { shellCommand } from '../../../base/shell/shell-command.ts';
import { keySumsAt, type KeySum } from '../../../storage/format/key-sums.ts';
import { bytesOf } from '../../../storage/format/live-keys.ts';
import { printable } from '../../../storage/inspect/printable.ts';
import { Target } from '../../../storage/inspect/target.ts';
import { fastChecksum } from '../../../storage/node/digests.ts';
import { isBookkeeping } from '../../recovery/losses.ts';

/** What a restore changes, for approval. */
export interface RestoreEffect {
	readonly notes: readonly string[];
	/** Totals. */
	readonly losses: readonly string[];
	/** One sentence for each key. */
	readonly keys: readonly string[];
}

const maxListed = 1000;

/** Compares a snapshot with a copy of the present data of a member. Leases and events of Kubernetes do not count. */
export async function compareWithPresent(snapshot: string, copy: string, signal: AbortSignal): Promise<RestoreEffect> {
	const saved = await readKeys(snapshot, signal);
	let present: Map<string, KeySum>;
	try {
		present = await readKeys(copy, signal);
	} catch (error) {
		if (error instanceof ExpectedError) {
			return unknownEffect(error.message);
		}
		throw error;
	}
	const created = [...present.keys()].filter(key => !saved.has(key));
	const changed = [...present].filter(([key, now]) => differs(saved.get(key), now)).map(([key]) => key);
	const deleted = [...saved.keys()].filter(key => !present.has(key));
	const listed = (keys: readonly string[]) =>
		keys
			.toSorted()
			.slice(0, maxListed)
			.map(key => printable(bytesOf(key)));
	return {
		notes: deleted.some(key => key.startsWith('/registry/')) ? [undeleteNote(snapshot, copy)] : [],
		losses: [
			t(
				'Keys since the snapshot: {0} created (they are lost), {1} changed (they get their old value), {2} deleted (they come back).',
				created.length,
				changed.length,
				deleted.length,
			),
		],
		keys: [
			...listed(created).map(key => t('Lost: {0}', key)),
			...listed(changed).map(key => t('Gets its old value: {0}', key)),
			...listed(deleted).map(key => t('Comes back: {0}', key)),
		],
	};
}

export function unknownEffect(reason: string): RestoreEffect {
	return { notes: [], losses: [t('Not known: the keys that changed since the snapshot. {0}', reason)], keys: [] };
}

/** After another history, the same revision can have another value. */
function differs(saved: KeySum | undefined, now: KeySum): boolean {
	return saved !== undefined && (saved.revision !== now.revision || saved.sum !== now.sum);
}

function undeleteNote(snapshot: string, copy: string): string {
	return forFrontEnd({
		commandLine: t(
			'To get back only deleted objects, you need no restore and lose nothing. "{0}" lists recent deletions; "{1}" lets kubectl read older objects from the snapshot.',
			shellCommand(['quorum', 'undelete', copy]),
			shellCommand(['quorum', 'serve', snapshot, '--output', 'backup.kubeconfig']),
		),
		editor: t(
			'To get back only deleted objects, you need no restore and lose nothing. Use "Open Backup as Cluster…" with {0} for recent deletions, or with the snapshot for older objects.',
			copy,
		),
	});
}

async function readKeys(path: string, signal: AbortSignal): Promise<Map<string, KeySum>> {
	const checksum = await fastChecksum();
	const target = new Target(path);
	try {
		const keys = await target.readKeys(store => finish(keySumsAt(store, Infinity, checksum), signal), signal);
		const [damage] = target.damages;
		if (damage) {
			throw new ExpectedError(damage.message);
		}
		return new Map([...keys].filter(([key]) => !isBookkeeping(key)));
	} finally {
		target.close();
	}
}
