import { execFile } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { format, resolveConfig } from 'prettier';
import type { EtcdFlag } from '../src/config/schema/etcd/etcd-flags.ts';
import { newestReleases } from '../src/etcd/analysis/known-bugs.ts';
import { compareVersions, minorOf, parseVersion, type Version } from '../src/base/version.ts';

/**
 * `npm run update-etcd -- PATH [CHANGELOG]` updates the table of etcd flags for a new release, and lists the release notes
 * to review for `knownBugs`. PATH is the etcd program of that release. CHANGELOG is a file; by default, the release notes
 * are read from etcd's repository.
 */
const table = 'src/config/schema/data/etcd-flags.json';
const [program, changelog] = process.argv.slice(2);
if (program === undefined) {
	throw new Error('Usage: npm run update-etcd -- PATH_OF_ETCD [CHANGELOG_FILE]');
}
const version = parseVersion(/etcd Version: (\S+)/.exec(await outputOf('--version'))?.[1] ?? '');
if (!version) {
	throw new Error(`${program} --version does not show an etcd version.`);
}
await updateFlags(minorOf(version));
await listReleaseNotes(minorOf(version));

async function updateFlags(minor: string): Promise<void> {
	// The file belongs to this project and has this format.
	const flags = JSON.parse(await readFile(table, 'utf8')) as Record<string, EtcdFlag & { in: Record<string, object> }>;
	const help = await outputOf('--help');
	const described = [...help.matchAll(/^ {2}--([a-z0-9][a-z0-9-]*)/gm)].map(([, name = '']) => name);
	for (const name of new Set([...Object.keys(flags), ...described])) {
		// The second flag does not exist, so etcd never starts.
		const refusal = await outputOf(`--${name}=`, '--no-such-flag');
		const isAccepted = !refusal.includes(`not defined: -${name}\n`);
		const flag = flags[name];
		if (isAccepted && !flag) {
			console.log(`New flag: --${name}. Set its type, and describe it in setting-facts.ts.`);
			flags[name] = { type: 'string', in: { [minor]: {} } };
		} else if (isAccepted && flag && !flag.in[minor]) {
			const isDeprecated = new RegExp(`--${name}\\b[^]*?deprecated`, 'i').test(sectionOf(help, name));
			flag.in[minor] = isDeprecated ? { deprecated: true } : {};
		} else if (!isAccepted && flag?.in[minor]) {
			console.log(`Removed flag: --${name}`);
			delete flag.in[minor];
		}
	}
	const options = { ...(await resolveConfig(table)), filepath: table };
	await writeFile(table, await format(JSON.stringify(flags), options));
	console.log(`Updated ${table} for etcd ${minor}.`);
}

/** The section of `--help` about one flag. */
function sectionOf(help: string, name: string): string {
	return new RegExp(`^ {2}--${name}\\b[^]*?(?=^ {2}--|^\\S|$(?![^]))`, 'm').exec(help)?.[0] ?? '';
}

/** Prints the notes of releases that were not reviewed yet. */
async function listReleaseNotes(minor: string): Promise<void> {
	const url = `https://raw.githubusercontent.com/etcd-io/etcd/main/CHANGELOG/CHANGELOG-${minor}.md`;
	const text = changelog === undefined ? await textAt(url) : await readFile(changelog, 'utf8');
	const reviewed = newestReleases.flatMap(each => parseVersion(each) ?? []).find(each => minorOf(each) === minor);
	const notes = text.split(/^(?=## v)/m).filter(section => isNewer(section, reviewed));
	console.log(`\nReview these notes, and add bugs to src/etcd/analysis/known-bugs.ts:\n\n${notes.join('')}`);
}

function isNewer(section: string, reviewed: Version | undefined): boolean {
	const release = parseVersion(/^## v(\d+\.\d+\.\d+)/.exec(section)?.[1] ?? '');
	return release !== undefined && (!reviewed || compareVersions(release, reviewed) > 0);
}

async function textAt(url: string): Promise<string> {
	const response = await fetch(url, { signal: AbortSignal.timeout(30_000) });
	if (!response.ok) {
		throw new Error(`${url}: HTTP ${response.status}`);
	}
	return response.text();
}

/** Standard output and standard error; the exit code is ignored, because unknown flags are an error. */
function outputOf(...args: readonly string[]): Promise<string> {
	return new Promise(resolve => {
		execFile(program ?? '', args, { timeout: 10_000 }, (_, stdout, stderr) => resolve(stdout + stderr));
	});
}
