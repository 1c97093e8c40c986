import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from './exec.mjs';
import { cacheDir, which } from './paths.mjs';

const keyring = '/usr/share/keyrings/debian-archive-keyring.gpg';

/** The Debian mirror of this machine; undefined on other systems. */
async function debianMirror() {
	if (!which('apt-get') || !which('dpkg') || !existsSync(keyring)) return undefined;
	const mirror = await listedMirror();
	if (mirror !== undefined || process.getuid() !== 0) return mirror;
	// A new machine has no package lists yet.
	await inTurn(() => run('apt-get', ['-q', 'update']));
	return listedMirror();
}

async function listedMirror() {
	const targets = await run('apt-get', [
		'indextargets',
		'--format',
		'$(ORIGIN) $(LABEL) $(REPO_URI)',
		'Created-By: Packages',
	]);
	return targets
		.split('\n')
		.map(line => line.split(' '))
		.find(([origin, label]) => origin === 'Debian' && label === 'Debian')?.[2];
}

/** Whether packages of other Debian suites are available. */
export async function hasDebian() {
	return (await debianMirror()) !== undefined;
}

/** The sources.list line for a suite on this mirror. */
export async function sourceOf(suite) {
	const mirror = await debianMirror();
	if (mirror === undefined) throw new Error('This machine has no Debian package mirror.');
	return `deb [signed-by=${keyring}] ${mirror} ${suite} main`;
}

/** apt options for another suite, with lists and archives in the cache; the system is not changed. */
async function aptOptions(suite) {
	const source = await sourceOf(suite);
	const dir = join(cacheDir(), 'apt', suite);
	mkdirSync(join(dir, 'lists', 'partial'), { recursive: true });
	mkdirSync(join(dir, 'archives', 'partial'), { recursive: true });
	writeFileSync(join(dir, 'sources.list'), `${source}\n`);
	return [
		`Dir::Etc::sourcelist=${join(dir, 'sources.list')}`,
		'Dir::Etc::sourceparts=-',
		`Dir::State::lists=${join(dir, 'lists')}`,
		`Dir::Cache=${dir}`,
		'Acquire::IndexTargets::deb::DEP-11::DefaultEnabled=false',
		'Acquire::Languages=none',
		'APT::Sandbox::User=root',
	].flatMap(option => ['-o', option]);
}

const suites = new Map();

/** apt options for a suite, after updating its package lists once. */
function openSuite(suite) {
	const opened =
		suites.get(suite) ??
		(async () => {
			const options = await aptOptions(suite);
			await run('apt-get', [...options, '-q', 'update']);
			return options;
		})();
	suites.set(suite, opened);
	return opened;
}

/** The dependencies of a package in a suite, using the first alternative. */
export async function debianDepends(suite, name) {
	const options = await openSuite(suite);
	const output = await run('apt-cache', [...options, '--no-all-versions', 'show', name]);
	const depends = /^Depends: (.*)$/m.exec(output)?.[1] ?? '';
	return depends.split(',').map(part => part.trim().split(/[ :(|]/)[0]);
}

/** Unpacks packages of a Debian suite into a folder without installing them. */
export async function unpackDebian(suite, names, into) {
	const options = await openSuite(suite);
	const debs = join(into, '.debs');
	mkdirSync(debs, { recursive: true });
	await run('apt-get', [...options, '-q', 'download', ...names], { cwd: debs });
	for (const deb of readdirSync(debs)) await run('dpkg', ['-x', join(debs, deb), into]);
}

/** Installs packages from the machine's own Debian or Ubuntu, or reports what to install manually. */
export async function aptInstall(names, why) {
	const root = process.getuid?.() === 0;
	if (!root || !which('apt-get')) {
		const how = which('apt-get')
			? `sudo apt-get install -y ${names.join(' ')}`
			: `${names.join(', ')} (names of Debian packages)`;
		throw new Error(`${why} Install: ${how}`);
	}
	await inTurn(() => install(names));
}

/** One at a time, because apt does not wait for the lock on its lists. */
async function inTurn(work) {
	const next = installing.then(work);
	// The caller gets the error; later installations continue.
	installing = next.catch(() => undefined);
	await next;
}

let installing = Promise.resolve();

async function install(names) {
	const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
	const args = ['-o', 'DPkg::Lock::Timeout=300', 'install', '-q', '-y', '--no-install-recommends', ...names];
	await run('apt-get', ['-q', 'update'], { env });
	await run('apt-get', args, { env });
}
