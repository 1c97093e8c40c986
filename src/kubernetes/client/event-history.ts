import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { lineOfEvent, type KeptEvent, type ReadHistory, historyOfLines } from '../events/history.ts';
import { t } from '../../base/localize.ts';
import { unreadableInWords } from '../../base/stored-format.ts';
import { finish } from '../../base/node/yielding.ts';
import { ReadError, readWithLimits } from '../../base/node/read-file.ts';
import { writeOwnFile } from '../../base/node/write-file.ts';

export async function readEventHistory(folder: string, cluster: string): Promise<ReadHistory> {
	return finish(historyOfLines((await bytesOf(pathOf(folder, cluster))).toString()));
}

/**
 * Replaces the stored events and returns messages for the user. Damaged lines stay byte for byte. A file with lines of a newer
 * Quorum is not written.
 */
export async function writeEventHistory(
	folder: string,
	cluster: string,
	events: readonly KeptEvent[],
): Promise<string[]> {
	const path = pathOf(folder, cluster);
	// Read again, because another version can write the file while a window is open.
	const bytes = await bytesOf(path);
	const { unreadable } = await finish(historyOfLines(bytes.toString()));
	const newer = unreadable.find(({ isNewer }) => isNewer);
	if (newer) {
		return [unreadableInWords(path, newer), t('New events are not stored.')];
	}
	const lines = bytes.toString('latin1').split('\n');
	const damaged = Buffer.from(unreadable.map(({ line }) => `${lines[line - 1]}\n`).join(''), 'latin1');
	await writeOwnFile(path, Buffer.concat([damaged, Buffer.from(await finish(linesOf(events)))]));
	return unreadable.length === 0
		? []
		: [
				t(
					'{0} {0|line|lines} of the event history cannot be read. {0|It is|They are} kept at the start of {1}.',
					unreadable.length,
					path,
				),
			];
}

async function bytesOf(path: string): Promise<Buffer> {
	try {
		return (await readWithLimits(path)).bytes;
	} catch (error) {
		if (error instanceof ReadError && error.code === 'ENOENT') {
			return Buffer.alloc(0);
		}
		throw error;
	}
}

function* linesOf(events: readonly KeptEvent[]): Generator<void, string> {
	const lines: string[] = [];
	for (const event of events) {
		lines.push(lineOfEvent(event));
		yield;
	}
	return lines.join('');
}

/** Encoded, because a cluster ID may not be a valid file name. */
function pathOf(folder: string, cluster: string): string {
	return join(folder, 'events', `${createHash('sha256').update(cluster).digest('hex').slice(0, 32)}.jsonl`);
}
