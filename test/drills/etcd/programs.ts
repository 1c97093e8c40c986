import { chmodSync, copyFileSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { ensureEtcd } from '../../../scripts/setup/etcd.mjs';
import { makeTempDir } from '../../support/temp-dir.ts';

/** The versions of the labs, with the one before and the one after them. */
export const versions = ['3.4', '3.5', '3.6', '3.7'] as const;

let folder: Promise<string> | undefined;

/** `etcd` and `etcdctl` in a folder for each version. They are copies, because the user of etcd cannot read the cache. */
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
	return dir;
}
