import { existsSync, readdirSync, readFileSync, rmdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';

/** The path for a new cgroup below that of this process. Two instances of systemd in one cgroup stop each other's services. */
export function cgroupFor(name: string): string {
	const mount = /^\S+ (\S+) cgroup2 rw/m.exec(readFileSync('/proc/mounts', 'utf8'))?.[1];
	const own = /^0::(.*)$/m.exec(readFileSync('/proc/self/cgroup', 'utf8'))?.[1];
	if (mount === undefined || own === undefined) {
		throw new Error('Test hosts run systemd, which needs a writable cgroup2 file system.');
	}
	return join(mount, own, name);
}

/** Waits until the processes that were killed have left it. */
export async function removeCgroup(path: string): Promise<void> {
	if (!existsSync(path)) return;
	while (readFileSync(join(path, 'cgroup.events'), 'utf8').includes('populated 1')) await setTimeout(20);
	removeTree(path);
}

function removeTree(path: string): void {
	for (const entry of readdirSync(path, { withFileTypes: true })) {
		if (entry.isDirectory()) removeTree(join(path, entry.name));
	}
	rmdirSync(path);
}
