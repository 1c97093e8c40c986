import { createHash } from 'node:crypto';
import { cpSync, globSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { run } from './setup/exec.mjs';
import { root } from './setup/paths.mjs';
import { publish } from './setup/publish.mjs';

/** The files that ship, as `.vscodeignore` names them. */
function listShippedFiles(): string[] {
	const lines = readFileSync(join(root, '.vscodeignore'), 'utf8').split(/\r?\n/);
	const patterns = lines.filter(line => line.startsWith('!')).map(line => line.slice(1));
	return globSync(patterns, { cwd: root, withFileTypes: true })
		.filter(entry => entry.isFile())
		.map(({ parentPath, name }) => join(parentPath, name))
		.sort();
}

/** A `local` package never leaves this machine. It skips the scan for secrets, which takes most of the time. */
type Use = 'release' | 'local';

/** Packs the extension in a folder as it is. */
export async function packFolder(folder: string, packagePath: string, use: Use): Promise<void> {
	const vsce = join(root, 'node_modules', '@vscode', 'vsce', 'vsce');
	const flags = ['--no-dependencies', '--allow-missing-repository', '--no-rewrite-relative-links', '--skip-license'];
	if (use === 'local') flags.push('--allow-package-all-secrets', '--allow-package-env-file');
	await run(process.execPath, [vsce, 'package', ...flags, '--out', resolve(packagePath)], { cwd: folder });
}

/**
 * Packs the bundles in `dist`. On the details page, VS Code removes each link and picture that is not on the web, so the
 * package has a README of its own, and a changelog without links to the manual.
 */
export async function writeVsix(packagePath: string, use: Use): Promise<void> {
	const folder = mkdtempSync(join(tmpdir(), 'quorum-vsix-'));
	try {
		for (const file of [...listShippedFiles(), join(root, '.vscodeignore')]) {
			cpSync(file, join(folder, relative(root, file)));
		}
		renameSync(join(folder, 'media', 'details.md'), join(folder, 'README.md'));
		const changelog = join(folder, 'CHANGELOG.md');
		writeFileSync(changelog, readFileSync(changelog, 'utf8').replace(/\[([^[\]]+)\]\((?!https:)[^)\s]+\)/g, '$1'));
		await packFolder(folder, packagePath, use);
	} finally {
		rmSync(folder, { recursive: true, force: true });
	}
}

/**
 * Fills a folder of extensions with the VSIX of the current build. Packing and installing take seconds, so their result is
 * kept in `out/installed` until a shipped file changes.
 */
export async function installVsix(
	extensionsDir: string,
	install: (vsix: string, extensionsDir: string) => Promise<unknown>,
): Promise<void> {
	const hash = createHash('sha256');
	for (const file of listShippedFiles()) hash.update(`${file}\0`).update(readFileSync(file));
	const kept = join(root, 'out', 'installed', hash.digest('hex').slice(0, 16));
	await publish(kept, async draft => {
		await writeVsix(join(draft, 'quorum.vsix'), 'local');
		await install(join(draft, 'quorum.vsix'), join(draft, 'extensions'));
	});
	cpSync(join(kept, 'extensions'), extensionsDir, { recursive: true });
	// Names with a dot are drafts of other processes.
	const outdated = readdirSync(dirname(kept)).filter(name => name !== basename(kept) && !name.startsWith('.'));
	for (const name of outdated) rmSync(join(dirname(kept), name), { recursive: true, force: true });
}
