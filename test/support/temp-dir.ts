import { accessSync, constants, mkdtempSync, readdirSync, rmSync, statfsSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const made = new Set<string>();

function base(): string {
	try {
		// Containers often have 64 MiB, which is too small for logs and databases.
		const { bavail, bsize } = statfsSync('/dev/shm');
		if (bavail * bsize < 4 * 1024 ** 3) return tmpdir();
		// fsync is free on tmpfs, so results do not depend on the disk of the test machine.
		accessSync('/dev/shm', constants.W_OK);
		return '/dev/shm';
	} catch {
		return tmpdir();
	}
}

export function isAlive(pid: number): boolean {
	try {
		process.kill(pid, 0);
		return true;
	} catch (error) {
		return error instanceof Error && 'code' in error && error.code === 'EPERM';
	}
}

let swept = false;

/** Deletes folders of processes that were killed before they could clean up. */
function sweep(): void {
	swept = true;
	for (const name of readdirSync(base())) {
		const pid = /^quorum-(\d+)-/.exec(name)?.[1];
		if (pid === undefined || isAlive(Number(pid))) continue;
		const path = join(base(), name);
		const isOwn = statSync(path, { throwIfNoEntry: false })?.uid === (process.getuid?.() ?? 0);
		if (isOwn) rmSync(path, { recursive: true, force: true });
	}
}

/** A new folder that is deleted at the latest when this process exits. */
export function makeTempDir(label: string): string {
	if (!swept) sweep();
	const dir = mkdtempSync(join(base(), `quorum-${process.pid}-${label}-`));
	made.add(dir);
	return dir;
}

export function removeTempDir(dir: string): void {
	rmSync(dir, { recursive: true, force: true, maxRetries: 5, retryDelay: 50 });
	made.delete(dir);
}

process.on('exit', () => {
	for (const dir of made) removeTempDir(dir);
});
