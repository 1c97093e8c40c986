import { crc32 } from 'node:zlib';
import { getFileNameLowLevel, openPromise, type Entry, type ZipFile } from 'yauzl';
import { encryptedWith, packedWith } from '../../packed-form.ts';
import { detailsOf, reasonOf } from '../errors.ts';
import { incomplete, PackedError, type Member } from './member.ts';

/**
 * Yields the members of the zip archive in the regular file `stored`. `demand` gets their number and size before any is
 * read. Throws `PackedError` if the archive is incomplete or damaged, possibly after some members.
 */
export async function* membersOfZip(
	stored: string,
	path: string,
	demand: (bytes: number, files: number) => void,
): AsyncGenerator<Member> {
	const fail = (error: unknown): never => {
		if (error instanceof PackedError) {
			throw error;
		}
		throw detailsOf(error).syscall === '' ? incomplete(path, 'zip') : new PackedError(path, reasonOf(error));
	};
	// With decoded names, the library refuses the whole archive for one absolute path.
	const zip = await openPromise(stored, { autoClose: false, decodeStrings: false }).catch(fail);
	try {
		demand(0, zip.entryCount);
		const entries = await entriesOf(zip).catch(fail);
		demand(
			entries.reduce((sum, entry) => sum + entry.uncompressedSize, 0),
			0,
		);
		for (const entry of entries) {
			const name = getFileNameLowLevel(entry.generalPurposeBitFlag, entry.fileNameRaw, entry.extraFields, false);
			const refusal = refusalOf(entry);
			if (entry.externalFileAttributes >>> 28 === symbolicLink) {
				yield { name, link: '' };
			} else if (!name.endsWith('/')) {
				const about = { name, size: entry.uncompressedSize, modifiedAt: entry.getLastModDate().getTime() };
				yield refusal === undefined ? { ...about, content: contentOf(zip, entry, fail) } : { name, refusal };
			}
		}
	} finally {
		zip.close();
	}
}

/** The file type in the upper bits of a Unix mode. */
const symbolicLink = 0xa;
const methods = { stored: 0, deflate: 8, deflate64: 9, aes: 99 };

async function entriesOf(zip: ZipFile): Promise<Entry[]> {
	const entries: Entry[] = [];
	for await (const entry of zip.eachEntry()) {
		entries.push(entry);
	}
	return entries;
}

function refusalOf(entry: Entry): ((archive: string) => string) | undefined {
	const method = entry.compressionMethod;
	const command = method <= methods.deflate64 ? 'unzip FILE -d unpacked' : '7z x -ounpacked FILE';
	if (entry.isEncrypted()) {
		return archive => encryptedWith(method === methods.aes ? 'zip (AES)' : 'zip', command, archive);
	}
	const isKnown = method === methods.stored || method === methods.deflate;
	return isKnown ? undefined : archive => packedWith(`zip, method ${method}`, command, archive);
}

/** The library compares the size, but not the checksum. */
async function* contentOf(zip: ZipFile, entry: Entry, fail: (error: unknown) => never): AsyncGenerator<Uint8Array> {
	let sum = 0;
	try {
		for await (const chunk of await zip.openReadStreamPromise(entry)) {
			sum = crc32(chunk, sum);
			yield chunk;
		}
	} catch (error) {
		fail(error);
	}
	if (sum !== entry.crc32) {
		fail(undefined);
	}
}
