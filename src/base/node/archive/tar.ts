import { Buffer } from 'node:buffer';
import { Readable } from 'node:stream';
import { extract } from 'tar-stream';
import { packedWith, tarBlockBytes as blockBytes } from '../../packed-form.ts';
import { incomplete, type Member } from './member.ts';

/**
 * Yields the members of a tar archive; read the content of each to its end before the next one. Throws `PackedError` if the
 * archive is incomplete or damaged, possibly after some members.
 */
export async function* membersOfTar(source: AsyncIterable<Uint8Array>, path: string): AsyncGenerator<Member> {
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
	async function* contentOf(entry: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
		try {
			yield* entry;
		} catch {
			throw input.errored ?? incomplete(path, 'tar');
		}
	}
	let endOfEntries = 0;
	try {
		for await (const entry of entries) {
			const { name, type, size, mtime, linkname, pax } = entry.header;
			endOfEntries = entry.offset + blockBytes + (type === 'directory' ? 0 : size);
			// GNU's type for sparse files is unknown to the library.
			const isSparse = type === null || Object.keys(Object(pax)).some(key => key.startsWith('GNU.sparse.'));
			if (!isSparse && (type === 'file' || type === 'contiguous-file')) {
				const content = contentOf(entry as AsyncIterable<Uint8Array>);
				yield { name, size, modifiedAt: mtime.getTime() || 0, content };
				continue;
			}
			entry.resume();
			if (isSparse) {
				yield {
					name,
					refusal: archive => packedWith('tar --sparse', 'mkdir unpacked && tar -C unpacked -xf FILE', archive),
				};
			} else if (type === 'symlink' || type === 'link') {
				yield { name, link: linkname ?? '' };
			}
		}
	} catch {
		throw input.errored ?? incomplete(path, 'tar');
	} finally {
		input.destroy();
	}
	// The library accepts an archive that was cut between two entries. A complete one ends with blocks of zeros.
	if (total < endOfEntries + blockBytes || lastBlock.some(byte => byte !== 0)) {
		throw incomplete(path, 'tar');
	}
}
