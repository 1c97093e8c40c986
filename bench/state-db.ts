import { spawnSync } from 'node:child_process';
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { formatBytes, MiB } from '../src/base/bytes.ts';
import { KineFile } from '../test/support/kine-file.ts';
import { backupHistory, beforeDeletion } from '../test/support/kubernetes-backup.ts';
import { makeTempDir } from '../test/support/temp-dir.ts';
import { readUsage, reportUsage } from './command-cost.ts';

/** Measures a `state.db` that was never compacted. As in a real one, most rows renew a Lease. */
const mebibytes = Number(process.argv[2] ?? 1024);
const path = join(makeTempDir('state-db'), 'state.db');

function write(): number {
	const history = backupHistory();
	const objects = history.names.flatMap(name => {
		const value = history.at(name, beforeDeletion)?.value;
		return value ? [{ name, value: value.slice() }] : [];
	});
	const [lease, pod] = ['leases', 'pods'].map(kind =>
		objects.find(({ name }) => name.startsWith(`/registry/${kind}/`)),
	);
	if (!lease || !pod) {
		throw new Error('The fixture has no Lease or no pod.');
	}
	using file = new KineFile(path);
	objects.forEach(({ name, value }) => file.put(name, value));
	let revision = 0;
	while (statSync(path).size < mebibytes * MiB) {
		file.sql.exec('BEGIN');
		for (let row = 0; row < 2000; row++) {
			const { name, value } = row % 10 === 0 ? pod : lease;
			revision = file.put(`${name}-${revision % (row % 10 === 0 ? 20_000 : 50)}`, value);
		}
		file.sql.exec('COMMIT');
		file.checkpoint();
	}
	return revision;
}

const revisions = write();
console.log(`${formatBytes(statSync(path).size)}, ${revisions} revisions`);
// `history` opens the file as `serve`, `undelete` and the sidebar do. The summary also checks every page.
for (const args of [
	['history', path, 'configmap', 'kube-system/coredns'],
	['inspect', path, 'stats'],
	['inspect', path, 'summary'],
]) {
	const started = performance.now();
	const words = [reportUsage, join(import.meta.dirname, '../dist/cli.js'), ...args];
	const { status, stderr } = spawnSync(process.execPath, words, { encoding: 'utf8', timeout: 600_000 });
	if (status !== 0) {
		throw new Error(`${args.join(' ')} ended with ${status}: ${stderr}`);
	}
	const residentMiB = readUsage(stderr).peakMiB;
	const seconds = (performance.now() - started) / 1000;
	console.log(`${args[0]} ${args[2]}: ${seconds.toFixed(1)} s, ${residentMiB.toFixed(0)} MiB`);
}
