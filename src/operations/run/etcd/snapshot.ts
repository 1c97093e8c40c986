import { statfs, type FileHandle } from 'node:fs/promises';
import { dirname } from 'node:path';
import { formatBytes } from '../../../base/bytes.ts';
import { ExpectedError } from '../../../base/errors.ts';
import type { Message } from '../../../base/formats/protobuf.ts';
import { t } from '../../../base/localize.ts';
import type { StepRun } from '../../executor.ts';
import { makeOwnFolder, refuseExisting, removeDrafts, replaceFile } from '../../../base/node/write-file.ts';
import type { Call } from '../../../etcd/client/calls.ts';
import type { MemberClient } from '../../../etcd/client/member-client.ts';
import { snapshotPath } from './changing-calls.ts';
import { SnapshotWriter } from './snapshot-writer.ts';

interface Piece {
	readonly remainingBytes: number;
	readonly bytes: Uint8Array;
}

const call: Call<Piece> = {
	path: snapshotPath,
	request: new Uint8Array(),
	read: (answer: Message) => ({ remainingBytes: answer.int(2), bytes: answer.bytes(3) }),
};

/** Time without data after which the server counts as down. */
const stallMs = 60_000;

type Fill = (writer: SnapshotWriter) => Promise<void>;

export function saveSnapshot(client: MemberClient, path: string, run: StepRun): Promise<string> {
	return writeSnapshot(path, run, writer => fill(writer, client, dirname(path), run));
}

/** The file gets its final name only after its SHA-256 is verified and it is synced to disk. */
export async function writeSnapshot(path: string, run: StepRun, addAll: Fill): Promise<string> {
	await makeOwnFolder(dirname(path));
	await refuseExisting(path);
	// A partial snapshot contains Secrets, and can take the space that this one needs.
	await removeDrafts(path);
	let sizeBytes = 0;
	const save = async (file: FileHandle) => (sizeBytes = await receive(file, addAll, run));
	await replaceFile(path, save, { isPrivate: true, isNew: true });
	return t('Saved {0} ({1}).', path, formatBytes(sizeBytes));
}

async function receive(file: FileHandle, addAll: Fill, run: StepRun): Promise<number> {
	const writer = new SnapshotWriter(file);
	try {
		await addAll(writer);
		await writer.end();
		return writer.sizeBytes;
	} catch (error) {
		throw run.cancelled.aborted ? new ExpectedError(t('Canceled. The incomplete snapshot was deleted.')) : error;
	} finally {
		await writer.close();
	}
}

/** Stops when the user cancels or the server stalls; the total time is not limited. */
async function fill(writer: SnapshotWriter, client: MemberClient, folder: string, run: StepRun): Promise<void> {
	const failed = new AbortController();
	const stop = AbortSignal.any([run.cancelled, failed.signal]);
	const stall = () => failed.abort(new ExpectedError(t('No data received for {0} s.', stallMs / 1000)));
	const timer = setTimeout(() => (writer.isFull ? timer.refresh() : stall()), stallMs);
	let received = 0;
	const take = ({ bytes, remainingBytes }: Piece) => {
		timer.refresh();
		const isRoomy = received === 0 ? refuseFullDisk(folder, remainingBytes + bytes.length) : undefined;
		const before = writer.sizeBytes;
		const isWritten = writer.add(bytes);
		received += bytes.length;
		if (writer.sizeBytes > before) {
			run.tell(t('{0} received, {1} remaining', formatBytes(received), formatBytes(remainingBytes)));
		}
		return (isRoomy ?? isWritten)?.catch((error: unknown) => failed.abort(error));
	};
	try {
		await client.stream(call, stop, take);
	} finally {
		clearTimeout(timer);
	}
}

async function refuseFullDisk(folder: string, neededBytes: number): Promise<void> {
	const { bavail, bsize } = await statfs(folder);
	if (bavail * bsize < neededBytes) {
		throw new ExpectedError(
			t(
				'{0} has {1} of free space, but the snapshot needs {2}.',
				folder,
				formatBytes(bavail * bsize),
				formatBytes(neededBytes),
			),
		);
	}
}
