import { createHash } from 'node:crypto';
import { stat } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import { ExpectedError } from '../../../base/errors.ts';
import { ReadError, streamFile } from '../../../base/node/read-file.ts';
import { ignoreMissing, writeOwnFile, writing } from '../../../base/node/write-file.ts';
import { demandReadable, parseStored, withVersion } from '../../../base/stored-format.ts';
import { keptKeyFormat, type KeptKey } from '../../keys/kept-key.ts';
import type { Plan } from '../../plan.ts';
import { describeKeptFile } from '../kept-file-note.ts';
import { planFile } from '../plan-file.ts';

/** The old values of a plan. They can be secrets, so they are not in its journal. */
export function keptValuesPath(folder: string, planId: string): string {
	return planFile(folder, 'old-values', planId, 'jsonl');
}

/** The note is the first, because the summary of a plan leaves out the last ones. */
export function withKeptValuesNote(plan: Plan, folder: string): Plan {
	return { ...plan, notes: [describeKeptFile(keptValuesPath(folder, plan.id)), ...plan.notes] };
}

export async function hasKeptValues(path: string): Promise<boolean> {
	return (await writing(path, () => stat(path).catch(ignoreMissing))) !== undefined;
}

/** The file appears only when it is complete and on disk. A resumed plan keeps it, because the keys may be gone by now. */
export async function keepValues(path: string, pages: AsyncIterable<readonly KeptKey[]>): Promise<void> {
	if (await hasKeptValues(path)) {
		return;
	}
	await writeOwnFile(path, async file => {
		for await (const page of pages) {
			await file.writeFile(page.map(kept => `${JSON.stringify(withVersion(keptKeyFormat, kept))}\n`).join(''));
		}
	});
}

/** Of etcd's 128 comparisons and 1.5 MiB for a transaction, this leaves room for the guards against API servers. */
const maxPageKeys = 50;
const maxPageCharacters = 512 * 1024;

/** The kept keys in pages that fit into one transaction. Throws `ExpectedError` if the file is damaged. */
export async function* readKeptValues(path: string): AsyncGenerator<KeptKey[]> {
	const input = streamFile(path);
	let page: KeptKey[] = [];
	let characters = 0;
	let number = 0;
	try {
		for await (const line of createInterface({ input, crlfDelay: Infinity })) {
			if (page.length === maxPageKeys || (page.length > 0 && characters + line.length > maxPageCharacters)) {
				yield page;
				page = [];
				characters = 0;
			}
			page.push(demandReadable(parseStored(keptKeyFormat, line), `${path}:${++number}`));
			characters += line.length;
		}
	} catch (error) {
		throw error instanceof ExpectedError ? error : new ReadError(path, error);
	} finally {
		input.destroy();
	}
	if (page.length > 0) {
		yield page;
	}
}

/** `old` is undefined for a key that the plan creates, and `written` for one that it deletes. */
export function toKeptKey(
	key: Uint8Array,
	old: { readonly value: Uint8Array; readonly lease?: string } | undefined,
	written: Uint8Array | undefined,
): KeptKey {
	return {
		key: Buffer.from(key).toString('base64'),
		...(old && { value: Buffer.from(old.value).toString('base64') }),
		...(old?.lease !== undefined && { lease: old.lease }),
		...(written && { writtenHash: hashOf(written) }),
	};
}

export function hashOf(value: Uint8Array): string {
	return createHash('sha256').update(value).digest('hex');
}
