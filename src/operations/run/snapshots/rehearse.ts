import { statfs } from 'node:fs/promises';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { formatBytes } from '../../../base/bytes.ts';
import { ExpectedError, messageOf } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { startProgram } from '../../../base/node/start-program.ts';
import { stateFolder } from '../../../base/node/state-folder.ts';
import { finish } from '../../../base/node/yielding.ts';
import { calls } from '../../../etcd/client/calls.ts';
import { MemberClient } from '../../../etcd/client/member-client.ts';
import { authOf } from '../../../storage/format/cluster-buckets.ts';
import { hashKv } from '../../../storage/format/hash-kv.ts';
import { etcdStore } from '../../../storage/format/etcd-store.ts';
import { liveKeys } from '../../../storage/format/live-keys.ts';
import { trailerOf } from '../../../storage/inspect/hash.ts';
import { Target } from '../../../storage/inspect/target.ts';
import { fastCrc32c } from '../../../storage/node/digests.ts';
import { addToCatalogue, findInCatalogue } from '../../../storage/node/snapshot-catalogue.ts';
import { readWhole } from './verify.ts';
import { storedPathOf } from '../../../base/node/archive/unpacked-files.ts';
import { PrivateFolder } from '../../../base/node/private-folder.ts';
import { openEtcdPath } from '../../../storage/node/open-packed.ts';

export interface RehearsalOptions {
	/** The folder of the programs `etcd` and `etcdutl`; default: those in the PATH. */
	readonly programs?: string;
	readonly signal: AbortSignal;
	progress(message: string): void;
}

export interface Rehearsal {
	readonly etcdVersion: string;
	readonly revision: number;
	readonly keys: number;
	/** False if the snapshot is not in the catalog, so that the result was not saved. */
	readonly isRecorded: boolean;
}

/** The restored database, and the WAL, which etcd allocates in advance. */
const neededBytes = (size: number) => size * 1.2 + 256 * 1024 * 1024;
/** A slow disk writes a few MB per second. */
const timeoutMs = (size: number) => 60_000 + Math.round(size / 2000);

/**
 * Restores a snapshot to a temporary etcd and compares its keys with the file. The etcd listens only on sockets in its own
 * folder, which other users cannot open, and which is removed at the end. Throws if anything differs.
 */
export async function rehearse(path: string, options: RehearsalOptions): Promise<Rehearsal> {
	if (process.platform === 'win32') {
		throw new ExpectedError(t('A snapshot can be rehearsed only on Linux and macOS.'));
	}
	options.progress(t('Reading the snapshot'));
	using opened = await openEtcdPath(path, options.signal);
	const { file, size, hasTrailer, ...expected } = await contentsOf(opened.path, options.signal);
	const { bavail, bsize } = await statfs(tmpdir());
	if (bavail * bsize < neededBytes(size)) {
		throw new ExpectedError(
			t('{0} needs {1} of free space. Set TMPDIR to another folder.', tmpdir(), formatBytes(neededBytes(size))),
		);
	}
	const signal = AbortSignal.any([options.signal, AbortSignal.timeout(timeoutMs(size))]);
	using temporary = await PrivateFolder.create('rehearsal');
	const folder = temporary.path;
	try {
		options.progress(t('Restoring it to a temporary etcd'));
		await restore(resolve(storedPathOf(file)), hasTrailer, folder, { ...options, signal });
		const found = await served(folder, expected.revision, { ...options, signal });
		if (found.hash !== expected.hash || found.keys !== expected.keys) {
			throw new ExpectedError(
				t(
					'The restored etcd differs from the snapshot: {0} {0|key|keys} with hash {1} instead of {2} with hash {3}.',
					...[found.keys, found.hash, expected.keys, expected.hash],
				),
			);
		}
		const { etcdVersion, keys } = found;
		const isRecorded = await record(path, etcdVersion);
		return { etcdVersion, revision: expected.revision, keys, isRecorded };
	} catch (error) {
		throw options.signal.aborted ? new ExpectedError(t('Canceled. The temporary etcd was removed.')) : error;
	}
}

async function contentsOf(path: string, signal: AbortSignal) {
	const target = new Target(path);
	try {
		const trailer = await trailerOf(target, signal);
		await readWhole(target, signal);
		return await target.readDatabase(async database => {
			if (authOf(database).enabled) {
				throw new ExpectedError(
					t('{0} has authentication enabled, so its keys cannot be read without a password.', path),
				);
			}
			const { hash, revision } = await finish(hashKv(database, await fastCrc32c()), signal);
			const { size: keys } = await finish(liveKeys(etcdStore(database)), signal);
			const file = target.databasePath;
			return { file, size: target.file(file).size, hasTrailer: trailer !== 'none', hash, revision, keys };
		});
	} finally {
		target.close();
	}
}

/** etcd takes only a number as the port, and creates the sockets `localhost:1` and `localhost:2` in its working directory. */
const [clientUrl, peerUrl] = ['unix://localhost:1', 'unix://localhost:2'];
const member = [`--initial-cluster=rehearsal=${peerUrl}`, `--initial-advertise-peer-urls=${peerUrl}`];

/** With `etcdutl`, or with `etcdctl` before 3.5. */
async function restore(path: string, hasTrailer: boolean, cwd: string, options: RehearsalOptions): Promise<void> {
	const words = ['snapshot', 'restore', path, '--data-dir=data', '--name=rehearsal', ...member];
	const args = hasTrailer ? words : [...words, '--skip-hash-check'];
	try {
		await ended(started('etcdutl', args, cwd, options));
	} catch (error) {
		if (!(error instanceof MissingProgram)) {
			throw error;
		}
		await ended(started('etcdctl', args, cwd, options));
	}
}

/** Starts etcd, and reads the number of its keys and their hash at a revision. */
async function served(cwd: string, revision: number, options: RehearsalOptions) {
	const urls = [`--listen-client-urls=${clientUrl}`, `--advertise-client-urls=${clientUrl}`];
	const args = ['--name=rehearsal', '--data-dir=data', ...urls, `--listen-peer-urls=${peerUrl}`, ...member];
	const etcd = started('etcd', args, cwd, options);
	const end = ended(etcd);
	const dial = async () => connect(join(cwd, 'localhost:1'));
	const client = new MemberClient('http://localhost', { dial }, { timeoutMs: 60_000, signal: options.signal });
	try {
		await Promise.race([isReady(etcd), end.then(() => Promise.reject(new ExpectedError(t('etcd ended too early.'))))]);
		const { version: etcdVersion } = await client.call(calls.status);
		const { hash } = await client.call(calls.hashKv(revision));
		return { etcdVersion, hash, keys: await client.call(calls.countAt(revision)) };
	} finally {
		client.close();
		etcd.kill('SIGKILL');
		await end.catch(() => undefined);
	}
}

/** All versions log this when they accept requests. */
function isReady({ stderr }: Program): Promise<void> {
	return new Promise(resolve => {
		let line = '';
		stderr?.on('data', (data: Buffer) => {
			line = (line + data.toString()).slice(-10_000);
			if (line.includes('ready to serve client requests')) {
				resolve();
			}
		});
	});
}

type Program = ReturnType<typeof started>;

class MissingProgram extends ExpectedError {}

function started(name: string, args: readonly string[], cwd: string, { programs, signal }: RehearsalOptions) {
	signal.throwIfAborted();
	const command = programs === undefined ? name : join(resolve(programs), name);
	const env = { ...process.env, ETCDCTL_API: '3' };
	return startProgram(command, [...args], {
		cwd,
		env,
		signal,
		killSignal: 'SIGKILL',
		stdio: ['ignore', 'ignore', 'pipe'],
	});
}

/** Waits for the end of a program. Throws with its last lines if it fails. */
function ended(child: Program): Promise<void> {
	let output = '';
	child.stderr?.on('data', (data: Buffer) => {
		output = (output + data.toString()).slice(-2000);
	});
	return new Promise((resolve, reject) => {
		child.once('error', error =>
			reject(
				'code' in error && error.code === 'ENOENT'
					? new MissingProgram(t('{0} was not found. Install it, or set --programs to its folder.', child.spawnfile))
					: new ExpectedError(messageOf(error)),
			),
		);
		child.once('close', code =>
			code === 0
				? resolve()
				: reject(
						new ExpectedError(t('{0} failed: {1}', child.spawnfile, output.trim().split('\n').slice(-3).join('\n'))),
					),
		);
	});
}

async function record(path: string, etcdVersion: string): Promise<boolean> {
	const known = await findInCatalogue(stateFolder(), path);
	if (known?.state !== 'good') {
		return false;
	}
	const { state: _, ...own } = known;
	await addToCatalogue(stateFolder(), { ...own, rehearsed: { at: Date.now(), etcdVersion } });
	return true;
}
