import { chmodSync, cpSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { root } from '../../scripts/setup/paths.mjs';
import { makeTempDir } from '../support/temp-dir.ts';

let command: string | undefined;

/** The path of `quorum`. It is a copy, because a build must not change a run. */
export function findQuorum(): string {
	return (command ??= copyQuorum());
}

/** The Node.js of that copy, which the hosts of a lab can run too. */
export function findNode(): string {
	return join(dirname(findQuorum()), 'node');
}

function copyQuorum(): string {
	const dir = makeTempDir('quorum');
	chmodSync(dir, 0o755);
	for (const name of ['dist', 'package.json']) cpSync(join(root, name), join(dir, name), { recursive: true });
	// The hosts of a lab have their own /usr/local/bin, where Node.js is often installed.
	cpSync(process.execPath, join(dir, 'node'), { dereference: true });
	const script = `#!/bin/sh\nXDG_CACHE_HOME=${dir} exec nice -n 5 ${dir}/node ${dir}/dist/cli.js "$@"\n`;
	writeFileSync(join(dir, 'quorum'), script, { mode: 0o755 });
	return join(dir, 'quorum');
}
