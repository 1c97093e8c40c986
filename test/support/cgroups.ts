import { existsSync, mkdirSync, readdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { isAlive } from './temp-dir.ts';

/** The path for a new cgroup below that of this process. Two instances of systemd in one cgroup stop each other's services. */
export function cgroupFor(name: string): string {
	const mount = /^\S+ (\S+) cgroup2 rw/m.exec(readFileSync('/proc/mounts', 'utf8'))?.[1];
	const own = /^0::(.*)$/m.exec(readFileSync('/proc/self/cgroup', 'utf8'))?.[1];
	if (mount === undefined || own === undefined) {
		throw new Error('Test hosts run systemd, which needs a writable cgroup2 file system.');
	}
	return join(mount, own, name);
}

/** Makes a cgroup of this name in cgroup2, with `withV1` in each hierarchy, and returns their paths. */
export function makeCgroups(name: string, withV1: boolean): string[] {
	const ofV1 = withV1 ? readFileSync('/proc/self/cgroup', 'utf8') : '';
	const parents = [...ofV1.matchAll(/^\d+:(?:name=)?([^:]+):(.*)$/gm)].map(
		// A container can show its own cgroup as the root.
		([, controller, own]) => [own, ''].map(path => join('/sys/fs/cgroup', controller, path)).find(existsSync),
	);
	const paths = [cgroupFor(name), ...parents.flatMap(parent => (parent === undefined ? [] : join(parent, name)))];
	for (const path of paths) {
		removeAbandoned(dirname(path));
		mkdirSync(path);
		// A new cpuset of cgroup v1 takes no process.
		for (const file of ['cpuset.cpus', 'cpuset.mems'].filter(each => existsSync(join(path, each)))) {
			writeFileSync(join(path, file), readFileSync(join(path, '..', file)));
		}
	}
	return paths;
}

/** Those of a process that was killed before it could clean up. They are named like its temporary folders. */
function removeAbandoned(parent: string): void {
	for (const name of readdirSync(parent)) {
		const pid = /^quorum-(\d+)-/.exec(name)?.[1];
		const path = join(parent, name);
		if (pid !== undefined && !isAlive(Number(pid)) && !isPopulated(path)) removeTree(path);
	}
}

/** Waits until the processes that were killed have left it. */
export async function removeCgroup(path: string): Promise<void> {
	if (!existsSync(path)) return;
	while (isPopulated(path)) await setTimeout(20);
	removeTree(path);
}

function isPopulated(path: string): boolean {
	const events = join(path, 'cgroup.events');
	if (existsSync(events)) return readFileSync(events, 'utf8').includes('populated 1');
	const children = readdirSync(path, { withFileTypes: true }).filter(entry => entry.isDirectory());
	return readFileSync(join(path, 'tasks'), 'utf8') !== '' || children.some(({ name }) => isPopulated(join(path, name)));
}

function removeTree(path: string): void {
	for (const entry of readdirSync(path, { withFileTypes: true })) {
		if (entry.isDirectory()) removeTree(join(path, entry.name));
	}
	rmdirSync(path);
}
