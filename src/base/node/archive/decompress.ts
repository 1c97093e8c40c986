import { Readable, type Transform } from 'node:stream';
import { createGunzip, createZstdDecompress } from 'node:zlib';
import { messageOf } from '../../errors.ts';
import { packedWith } from '../../packed-form.ts';
import { detailsOf } from '../errors.ts';
import type { ByteSource } from './byte-source.ts';
import { incomplete, PackedError } from './member.ts';

const options = { chunkSize: 256 * 1024 };

/** Throws `PackedError` if the data is incomplete or damaged, possibly after some of it. */
export async function* decompress(
	format: 'gzip' | 'zstd' | 'xz',
	source: ByteSource,
	path: string,
): AsyncGenerator<Uint8Array> {
	if (format === 'xz') {
		yield* (await import('./xz.ts')).decompressXz(source, path);
		return;
	}
	if (format === 'gzip') {
		yield* through(source, createGunzip(options), error => incomplete(path, format, messageOf(error)));
		return;
	}
	const failure = (error: unknown): Error =>
		detailsOf(error).code.includes('windowTooLarge')
			? new PackedError(path, packedWith('zstd --long', 'zstd -dc --long=31 FILE >unpacked', path))
			: incomplete(path, format, messageOf(error));
	// Node.js stops after the first frame without an error, so each frame gets a decompressor of its own.
	while ((await source.peek(1)).length > 0) {
		const head = await source.peek(8);
		if (head.length === 8 && head.readUInt32LE() >>> 4 === skippableMagic) {
			for await (const skipped of exactly(source, 8 + head.readUInt32LE(4), path)) {
				yield skipped.subarray(0, 0);
			}
		} else {
			yield* through(frameOf(source, path), createZstdDecompress(options), failure);
		}
	}
	await source.drain();
}

async function* through(
	source: AsyncIterable<Uint8Array>,
	transform: Transform,
	failure: (error: unknown) => Error,
): AsyncGenerator<Uint8Array> {
	const input = Readable.from(source, { objectMode: false });
	input.on('error', error => transform.destroy(error));
	try {
		yield* input.pipe(transform);
	} catch (error) {
		throw input.errored ?? failure(error);
	} finally {
		input.destroy();
	}
}

/** Without its last four bits. The layout of frames is in RFC 8878, section 3.1. */
const skippableMagic = 0x184d2a5;

function frameHeaderOf(head: Buffer): { sizeAt: number; sizeBytes: number; hasChecksum: boolean } {
	const flags = head[4] ?? 0;
	const isOneSegment = (flags & 0x20) !== 0;
	return {
		sizeAt: (isOneSegment ? 5 : 6) + ([0, 1, 2, 4][flags & 3] ?? 0),
		sizeBytes: [Number(isOneSegment), 2, 4, 8][flags >> 6] ?? 0,
		hasChecksum: (flags & 4) !== 0,
	};
}

/** The unpacked size that the first frame of zstd declares, if it is large enough to matter; otherwise 0. */
export function declaredSize(head: Buffer): number {
	const { sizeAt, sizeBytes } = frameHeaderOf(head);
	const isDeclared = head[0] === 0x28 && sizeBytes >= 4 && head.length >= sizeAt + sizeBytes;
	return isDeclared ? head.readUIntLE(sizeAt, Math.min(sizeBytes, 6)) : 0;
}

async function* frameOf(source: ByteSource, path: string): AsyncGenerator<Uint8Array> {
	const { sizeAt, sizeBytes, hasChecksum } = frameHeaderOf(await source.peek(5));
	yield* exactly(source, sizeAt + sizeBytes, path);
	for (let isLast = false; !isLast;) {
		const block = Buffer.concat([await source.peek(3)], 3).readUIntLE(0, 3);
		const isOneRepeatedByte = ((block >> 1) & 3) === 1;
		isLast = (block & 1) === 1;
		yield* exactly(source, 3 + (isOneRepeatedByte ? 1 : block >> 3) + (isLast && hasChecksum ? 4 : 0), path);
	}
}

async function* exactly(source: ByteSource, length: number, path: string): AsyncGenerator<Uint8Array> {
	for (let rest = length; rest > 0;) {
		const chunk = await source.read(rest);
		if (!chunk) {
			throw incomplete(path, 'zstd');
		}
		rest -= chunk.length;
		yield chunk;
	}
}
