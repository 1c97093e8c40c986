import { execFileSync, execSync } from 'node:child_process';
import { existsSync, lstatSync, mkdirSync, realpathSync, unlinkSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './setup/paths.mjs';

/**
 * Makes the production build in any checkout: for `npm pack`, an install from Git, and `quorum.sh`.
 * npm also runs this after it installed the packages of the checkout itself, which needs no build.
 */
const { env } = process;
const isGlobal = env.npm_config_global === 'true' || env.npm_config_location === 'global';
const isRoot = path => path !== undefined && existsSync(path) && realpathSync(path) === realpathSync(root);
const isOwnInstall = !isGlobal && isRoot(env.npm_config_local_prefix) && ['ci', 'install'].includes(env.npm_command);

if (isGlobal && env._PACOTE_NO_PREPARE_ !== undefined) {
	unlinkClone();
} else if (!isOwnInstall) {
	process.chdir(root);
	installPackages();
	execFileSync(process.execPath, [join('scripts', 'build.ts'), '--production'], { stdio: 'inherit' });
}

/**
 * For an install from Git, npm runs `npm install` in a temporary clone. That inherits `--global`, so it replaces the target folder
 * with a link to the clone, and the command would vanish with it. npm then runs this script again, for the build.
 * "bundleDependencies" in package.json makes it wait for both before it writes other packages into that folder.
 */
function unlinkClone() {
	const place = join(env.npm_config_global_prefix, process.platform === 'win32' ? '' : 'lib', 'node_modules', 'quorum');
	if (isRoot(place) && lstatSync(place).isSymbolicLink()) {
		unlinkSync(place);
		mkdirSync(place);
	}
}

function installPackages() {
	// npm writes the first file when an installation is complete.
	if (!['.package-lock.json', 'esbuild'].every(name => existsSync(join('node_modules', name)))) {
		// The options of the calling npm are inherited. Its standard output is the name of the package file.
		const here = '--prefix . --global=false --location=project --dry-run=false --include=dev --include=optional';
		execSync(`npm ci ${here} --ignore-scripts --engine-strict=false --loglevel=error`, { stdio: ['ignore', 2, 2] });
	}
}
