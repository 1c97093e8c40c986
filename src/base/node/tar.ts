import { Buffer } from 'node:buffer';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { extract } from 'tar-stream';
import { ExpectedError } from '../errors.ts';
import { t } from '../localize.ts';
import { detailsOf } from './errors.ts';

export interface TarFile {
	readonly name: string;
	readonly bytes: Uint8Array;
	/** Milliseconds since 1970. */
	readonly modifiedAt: number;
}

const blockBytes = 512;

/**
 * Yields the regular files of a tar archive one at a time, in bounded memory. Files larger than `mostBytes` are
 * skipped. Throws `ExpectedError` if the archive is incomplete or damaged, possibly after some files.
 */
export async function* filesOfTar(source: AsyncIterable<Uint8Array>, mostBytes: number): AsyncGenerator<TarFile> {
	// The library's types lack this option, which accepts the v7 format, and its compatibility with streams of Node.js.
	const entries = extract({ allowUnknownFormat: true } as object);
	const input = Readable.from(source, { objectMode: false });
	input.pipe(entries as unknown as NodeJS.WritableStream);
	input.on('error', error => entries.destroy(error));
	let total = 0;
	let lastBlock = Buffer.alloc(0);
	input.on('data', (chunk: Buffer) => {
		total += chunk.length;
		lastBlock = Buffer.concat([lastBlock, chunk.subarray(-blockBytes)]).subarray(-blockBytes);
	});
	let endOfEntries = 0;
	try {
		for await (const entry of entries) {
			const { name, type, size, mtime } = entry.header;
			endOfEntries = entry.offset + blockBytes + (type === 'directory' ? 0 : size);
			if (type === 'file' && size <= mostBytes) {
				yield { name, bytes: await buffer(entry as AsyncIterable<Uint8Array>), modifiedAt: mtime.getTime() || 0 };
			} else {
				entry.resume();
			}
		}
	} catch (error) {
		// Errors of the source are kept, except those of zlib.
		throw input.errored && !detailsOf(error).code.startsWith('Z_') ? input.errored : incomplete();
	} finally {
		input.destroy();
	}
	// The library accepts an archive that was cut between two entries. A complete one ends with blocks of zeros.
	if (total < endOfEntries + blockBytes || lastBlock.some(byte => byte !== 0)) {
		throw incomplete();
	}
}

function incomplete(): ExpectedError {
	return new ExpectedError(t('the archive is incomplete, damaged or not in tar format. Copy or create it again.'));
}
