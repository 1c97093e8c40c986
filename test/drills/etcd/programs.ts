import { chmodSync, copyFileSync, cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ensureEtcd } from '../../../scripts/setup/etcd.mjs';
import { root } from '../../../scripts/setup/paths.mjs';
import { makeTempDir } from '../../support/temp-dir.ts';

/** The versions of the labs, with the one before and the one after them. */
export const versions = ['3.4', '3.5', '3.6', '3.7'] as const;

let folder: Promise<string> | undefined;

/**
 * A folder with `quorum`, and `etcd` and `etcdctl` in a folder for each version. They are copies, because the user of etcd cannot
 * read the cache, and a build must not change a run.
 */
export function findPrograms(): Promise<string> {
	return (folder ??= copyPrograms());
}

async function copyPrograms(): Promise<string> {
	const dir = makeTempDir('programs');
	chmodSync(dir, 0o755);
	for (const version of versions) {
		const programs = await ensureEtcd(version);
		mkdirSync(join(dir, version));
		for (const name of ['etcd', 'etcdctl'] as const) copyFileSync(programs[name], join(dir, version, name));
	}
	for (const name of ['dist', 'package.json']) cpSync(join(root, name), join(dir, name), { recursive: true });
	const script = `#!/bin/sh\nXDG_CACHE_HOME=${dir} exec nice -n 15 ${process.execPath} ${dir}/dist/cli.js "$@"\n`;
	writeFileSync(join(dir, 'quorum'), script, { mode: 0o755 });
	return dir;
}
