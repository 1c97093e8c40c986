import { createHash } from 'node:crypto';
import { createReadStream, lstatSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { mkdir, open, statfs } from 'node:fs/promises';
import { hostname, tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { formatBytes, MiB } from '../bytes.ts';
import { ExpectedError } from '../errors.ts';
import { t } from '../localize.ts';
import { detailsOf } from './errors.ts';
import { writing } from './write-file.ts';

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
const inUse = new Set<PrivateFolder>();

/** Stays free, or half of the free space if that is less: etcd may use the same disk. */
const reserveBytes = 512 * MiB;
const bytesBetweenChecks = 8 * MiB;

/** A temporary folder for Secrets that only this user can open. It is removed at the latest when the process ends. */
export class PrivateFolder implements Disposable {
	readonly path: string;
	#reserve: number | undefined;

	private constructor(path: string) {
		this.path = path;
		if (inUse.size === 0) {
			process.on('exit', removeAll);
			signals.forEach(signal => process.prependListener(signal, onSignal));
		}
		inUse.add(this);
	}

	static create(purpose: 'unpacked' | 'rehearsal' | 'copies'): Promise<PrivateFolder> {
		return writing(tmpdir(), async () => {
			removeLeftovers();
			return new PrivateFolder(mkdtempSync(join(tmpdir(), `quorum-${purpose}-${machine()}-${process.pid}-`)));
		});
	}

	/** Writes a file below the folder and returns its path. Throws before the disk is full. */
	write(name: string, content: AsyncIterable<Uint8Array>, size = 0): Promise<string> {
		return writing(this.path, async () => {
			const path = join(this.path, name);
			await this.#demandSpace(size);
			await mkdir(dirname(path), { recursive: true, mode: 0o700 });
			await using file = await open(path, 'w', 0o600);
			let unchecked = 0;
			for await (const chunk of content) {
				await file.writeFile(chunk);
				unchecked += chunk.length;
				if (unchecked > bytesBetweenChecks) {
					await this.#demandSpace(bytesBetweenChecks);
					unchecked = 0;
				}
			}
			return path;
		});
	}

	/** Streams a file that `write` has written. */
	read(name: string): AsyncIterable<Uint8Array> {
		return createReadStream(join(this.path, name), { highWaterMark: MiB });
	}

	async #demandSpace(bytes: number): Promise<void> {
		const { bavail, bsize } = await statfs(this.path);
		const free = bavail * bsize;
		this.#reserve ??= Math.min(reserveBytes, free / 2);
		if (free - bytes < this.#reserve) {
			throw new ExpectedError(
				t(
					'{0} has too little free space to unpack the file ({1}). Set TMPDIR to another folder.',
					dirname(this.path),
					formatBytes(free),
				),
			);
		}
	}

	[Symbol.dispose](): void {
		rmSync(this.path, { recursive: true, force: true, maxRetries: 3 });
		if (inUse.delete(this) && inUse.size === 0) {
			process.removeListener('exit', removeAll);
			signals.forEach(signal => process.removeListener(signal, onSignal));
		}
	}
}

function removeAll(): void {
	inUse.forEach(folder => folder[Symbol.dispose]());
}

/** A command that handles the signal ends in its own way. Otherwise, the signal ends the process as it would without us. */
function onSignal(signal: NodeJS.Signals): void {
	if (process.listenerCount(signal) === 1) {
		removeAll();
		// Windows cannot send SIGHUP.
		process.kill(process.pid, process.platform === 'win32' ? 'SIGTERM' : signal);
	}
}

/** Containers can share a temporary folder, but not their process IDs. */
function machine(): string {
	return createHash('sha256').update(hostname()).digest('hex').slice(0, 6);
}

const dayMs = 24 * 3600 * 1000;

/** Removes this user's folders of processes that were killed. */
function removeLeftovers(): void {
	for (const name of readdirSync(tmpdir())) {
		const [, host, pid] = /^quorum-(?:unpacked|rehearsal|copies)-([\da-f]{6})-(\d+)-\w{6}$/.exec(name) ?? [];
		const path = join(tmpdir(), name);
		const stats = pid === undefined ? undefined : lstatSync(path, { throwIfNoEntry: false });
		if (stats?.isDirectory() && stats.uid === (process.getuid?.() ?? stats.uid)) {
			if (host === machine() ? hasEnded(Number(pid)) : Date.now() - stats.mtimeMs > dayMs) {
				rmSync(path, { recursive: true, force: true });
			}
		}
	}
}

function hasEnded(pid: number): boolean {
	try {
		process.kill(pid, 0);
		return false;
	} catch (error) {
		return detailsOf(error).code === 'ESRCH';
	}
}
