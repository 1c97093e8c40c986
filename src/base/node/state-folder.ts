import { homedir } from 'node:os';
import { isAbsolute, join } from 'node:path';

/** Default directory for this user's journals and snapshots. */
export function stateFolder(env: NodeJS.ProcessEnv = process.env): string {
	return process.platform === 'win32'
		? ownFolder(env['LOCALAPPDATA'], 'AppData', 'Local')
		: ownFolder(env['XDG_STATE_HOME'], '.local', 'state');
}

/** Directory of this user's saved connections. */
export function configFolder(env: NodeJS.ProcessEnv = process.env): string {
	return process.platform === 'win32'
		? ownFolder(env['APPDATA'], 'AppData', 'Roaming')
		: ownFolder(env['XDG_CONFIG_HOME'], '.config');
}

/** Directory for files that can be created again. */
export function cacheFolder(env: NodeJS.ProcessEnv = process.env): string {
	return process.platform === 'win32'
		? ownFolder(env['LOCALAPPDATA'], 'AppData', 'Local')
		: ownFolder(env['XDG_CACHE_HOME'], '.cache');
}

/** The conventional home of users without one: nothing is found in it, and only root can create it. */
const noHome = '/nonexistent';

/** Unlike `homedir`, also works for a user ID without an account and without `HOME`, as in many containers. */
export function homeFolder(): string {
	try {
		const home = homedir();
		return isAbsolute(home) ? home : noHome;
	} catch {
		return noHome;
	}
}

/** XDG ignores empty and relative paths. Otherwise, the current directory could provide the user's files. */
function ownFolder(base = '', ...usual: readonly string[]): string {
	return join(isAbsolute(base) ? base : join(homeFolder(), ...usual), 'quorum');
}
