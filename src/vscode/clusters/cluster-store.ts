import { createHash } from 'node:crypto';
import { rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import type { Run } from '../../app/diagnosis.ts';
import { record } from '../../app/runs/record.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { readTextIfExists } from '../../base/node/read-file.ts';
import { ignoreMissing, writeOwnFile, writing } from '../../base/node/write-file.ts';
import { text } from '../../base/schema.ts';
import { demandReadable, parseStored, withVersion, type StoredFormat } from '../../base/stored-format.ts';
import { parseRecording, type Recording } from '../../report/recording.ts';

const schema = v.object({
	clusterId: text,
	/** Set from when a poll finds this cluster in place of another until the next diagnosis. */
	formerId: v.optional(text),
	members: v.array(v.object({ id: text, name: text, endpoint: text })),
});

/** The members that a cluster had when it last responded. */
export type KnownMembers = v.InferOutput<typeof schema>;

export const knownMembersFormat: StoredFormat<KnownMembers> = { version: 1, schema };

export type RunKind = 'diagnosis' | 'poll';

export interface StoredRuns {
	readonly diagnosed: Recording | undefined;
	readonly polled: Recording | undefined;
}

const maxBytes = 50_000_000;

/** By path, the time and size of the files that this process has written. They need not be read again before they are replaced. */
const ownFiles = new Map<string, string | undefined>();

/** What is kept of one cluster for the next window: its members, and recordings of its last diagnosis and poll. */
export class ClusterStore {
	readonly #folder: string;

	/** A connection that leads elsewhere gets another folder. */
	constructor(storage: string, key: string, target: string) {
		const name = createHash('sha256').update(`${key}\n${target}`).digest('hex').slice(0, 32);
		this.#folder = join(storage, 'clusters', name);
	}

	/** A file that cannot be read is left out. */
	async readAll(onError: (error: unknown) => void): Promise<StoredRuns & { readonly known: KnownMembers | undefined }> {
		const skip = (error: unknown): undefined => void onError(error);
		const [known, diagnosed, polled] = await Promise.all([
			this.readMembers().catch(skip),
			this.readRun('diagnosis').catch(skip),
			this.readRun('poll').catch(skip),
		]);
		return { known, diagnosed, polled };
	}

	async readMembers(): Promise<KnownMembers | undefined> {
		const path = join(this.#folder, 'members.json');
		const stored = await readTextIfExists(path);
		return stored === undefined ? undefined : demandReadable(parseStored(knownMembersFormat, stored), path);
	}

	/** Like `writeRun`, throws instead of replacing a file that it cannot read. */
	async writeMembers(known: KnownMembers): Promise<void> {
		await this.readMembers();
		await writeOwnFile(join(this.#folder, 'members.json'), JSON.stringify(withVersion(knownMembersFormat, known)));
	}

	async readRun(kind: RunKind): Promise<Recording | undefined> {
		const path = join(this.#folder, `${kind}.json`);
		const stored = await readTextIfExists(path, { maxBytes });
		try {
			return stored === undefined ? undefined : parseRecording(stored);
		} catch (error) {
			throw error instanceof ExpectedError
				? new ExpectedError(t('Cannot read recording {0}: {1}', path, error.message))
				: error;
		}
	}

	async writeRun(kind: RunKind, run: Run, quorum: string, skipVerify: boolean): Promise<void> {
		const path = join(this.#folder, `${kind}.json`);
		const readStamp = async () => {
			const file = await writing(path, () => stat(path).catch(ignoreMissing));
			return file && `${file.ctimeMs} ${file.size}`;
		};
		if (ownFiles.get(path) !== (await readStamp())) {
			await this.readRun(kind);
		}
		const recorded = record(run, { quorum, skipVerify, anonymize: false });
		if (Buffer.byteLength(recorded) > maxBytes) {
			await writing(path, () => rm(path, { force: true }));
			throw new ExpectedError(
				t('The diagnosis of {0} is too large to keep for the next window.', run.report.cluster.name),
			);
		}
		await writeOwnFile(path, recorded);
		ownFiles.set(path, await readStamp());
	}

	async moveTo(other: ClusterStore): Promise<void> {
		await other.remove();
		for (const name of ['members.json', 'diagnosis.json', 'poll.json']) {
			const stored = await readTextIfExists(join(this.#folder, name), { maxBytes });
			if (stored !== undefined) {
				await writeOwnFile(join(other.#folder, name), stored);
			}
		}
		await this.remove();
	}

	remove(): Promise<void> {
		return writing(this.#folder, () => rm(this.#folder, { recursive: true, force: true }));
	}
}
