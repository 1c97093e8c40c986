import { execFile } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { jsonIn } from '../../src/base/stored-format.ts';
import { makeTempDir } from '../support/temp-dir.ts';
import { eventsFile, type ApiServerDouble } from './doubles.ts';

export const releasesFolder = import.meta.dirname;
export const releases = readdirSync(releasesFolder).filter(name => statSync(join(releasesFolder, name)).isDirectory());

/** What stands in the files of a release for its home folder and its etcd. */
export const placeholders = { folder: '@FOLDER@', endpoint: 'http://127.0.0.1:18379' };

export function filesBelow(folder: string): string[] {
	return readdirSync(folder, { recursive: true, encoding: 'utf8' })
		.filter(name => statSync(join(folder, name)).isFile())
		.sort();
}

export function writeBelow(folder: string, name: string, content: string | Buffer): void {
	mkdirSync(dirname(join(folder, name)), { recursive: true });
	writeFileSync(join(folder, name), content);
}

/** Copies the files of a release to a new home folder, with the paths, address and times of this run. */
export function unpack(release: string, { url, kubeconfig }: ApiServerDouble): string {
	const source = resolve(releasesFolder, release);
	const home = makeTempDir('released');
	for (const name of filesBelow(source)) {
		const bytes = readFileSync(join(source, name));
		if (name.endsWith('.gz')) {
			writeBelow(home, name.slice(0, -3), gunzipSync(bytes));
			// The catalog treats a snapshot as changed if it is newer than its record.
			utimesSync(join(home, name.slice(0, -3)), 1, 1);
		} else {
			writeBelow(
				home,
				name,
				bytes.toString().replaceAll(placeholders.folder, home).replaceAll(placeholders.endpoint, url),
			);
		}
	}
	// Events expire after one week.
	const events = readFileSync(join(home, 'events.jsonl'), 'utf8');
	writeBelow(home, eventsFile, events.replace(/"(first|last)":\d+/g, `"$1":${Date.now() - 7_200_000}`));
	writeBelow(home, 'kubeconfig', kubeconfig);
	return home;
}

export interface Printed {
	readonly code: number;
	readonly stdout: string;
	readonly stderr: string;
}

const cache = makeTempDir('released-cache');

/** Runs the built command line in a home folder. */
export function quorum(home: string, command: string): Promise<Printed> {
	const env = {
		HOME: home,
		XDG_CONFIG_HOME: join(home, 'config'),
		XDG_STATE_HOME: join(home, 'state'),
		XDG_CACHE_HOME: cache,
	};
	const args = [resolve('dist/cli.js'), ...command.split(' ')];
	return new Promise(done => {
		execFile(process.execPath, args, { cwd: home, env, timeout: 60_000 }, (error, stdout, stderr) =>
			done({ code: error ? Number(error.code ?? NaN) : 0, stdout, stderr }),
		);
	});
}

/** The parts of the output that come from stored data, by the start of the command. */
const storedParts: readonly (readonly [RegExp, RegExp])[] = [
	[/^diagnose --(replay|import)/, /"(?:id|version)": ?"(?:[0-9a-f]{16}|3\.[\d.]+)"/g],
	[/^diagnose --connection/, /lab, shop|"previousRun"/g],
	[/^events/, /billing-\d/g],
	[/^plan list/, /^\d.*completed$/gm],
	[/^plan show/, /member (?:add|promote)/g],
	[/^snapshot list/, /"good"|[0-9a-f]{64}/g],
	// Nothing answers, so this only shows that the options are accepted.
	[/^snapshot save/, /^quorum:/gm],
	[/^inspect/, /\/app\/k\d/g],
];

/** What must stay of a command: its exit code, its JSON fields, and the stored data that it prints. */
export function promisesOf(command: string, { code, stdout, stderr }: Printed): string[] {
	const pattern = storedParts.find(([start]) => start.test(command))?.[1];
	const parts = ((pattern && (stdout + stderr).match(pattern)) ?? []).map(part => part.replace(/\s+/g, ' '));
	const json =
		command.endsWith('--format json') && stdout !== '' ? (jsonIn(stdout) ?? stdout.trim().split('\n').map(jsonIn)) : [];
	return [...new Set([`exit code ${code}`, ...parts, ...typedFieldsOf(json)])];
}

export function typedFieldsOf(value: unknown, path = ''): string[] {
	if (value === null || typeof value !== 'object') {
		return [`${path}: ${typeof value}`];
	}
	return Object.entries(value).flatMap(([key, inner]) =>
		typedFieldsOf(inner, Array.isArray(value) ? `${path}[]` : `${path}.${key}`),
	);
}
